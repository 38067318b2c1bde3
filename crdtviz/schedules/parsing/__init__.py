"""Parse what people and programs write as a schedule, and refuse a step whose meaning is in doubt.

`formats` reads a whole text, `phrases` one line or record, and `tokens` its words.
"""
