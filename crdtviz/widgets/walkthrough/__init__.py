"""The walkthrough: a player of the three versions, with controls for its steps and its columns."""
