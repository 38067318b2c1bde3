"""Run code that users wrote: limit its time, capture its output, describe its errors, and copy its objects.

Begin with `guard`.
"""
