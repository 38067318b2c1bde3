"""Parse what people and programs write as a schedule, and refuse a step whose meaning is in doubt.

`formats` reads a whole text, `phrases` one line, `tokens` its words, and `structured` a JSON value or a row of a table.
"""
