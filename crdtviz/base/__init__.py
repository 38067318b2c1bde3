"""Small tools that the other folders use. Nothing here knows what events mean, or about data types.

`errors` checks input, `words` writes values for messages, `values` writes them exactly, and `messages` gives a text a
kind. `guard` runs users' code, with the time limit and the captured output of `limits` (`browser`: on the web site).
`tracebacks` describes its errors, `copies` copies its objects, `callbacks` calls its functions, and `surroundings`
notices when it reads the clock or uses chance. `decoding` turns a file into text.
"""
