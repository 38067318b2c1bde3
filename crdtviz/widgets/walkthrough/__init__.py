"""The walkthrough: a player of the broken, the attempted and the fixed version, with controls that edit its steps."""
