"""Errors, the words of messages, and the text of a file. Nothing here knows about events or data types."""
