"""Small tools that all other folders use: errors, wording, time limits, and copies of objects.

Nothing here knows about replicas.
"""
