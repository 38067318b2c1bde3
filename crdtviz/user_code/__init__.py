"""Run code that users wrote: limit its time, capture its output, describe its errors, and copy its objects.

`guard` is the one way to run it, and `limits` says how long it may take.
"""
