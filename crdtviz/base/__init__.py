"""Small tools that the other folders use. Nothing here knows about events or data types.

`errors` checks input, `words` writes values as text, and `messages` gives a text a kind. For users' code, `limits` has
a time limit (`browser`: on the web site), `tracebacks` describes its errors, and `copies` copies its objects. `aliases`
accepts former names of arguments.
"""
