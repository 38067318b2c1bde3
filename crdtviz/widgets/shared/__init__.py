"""What all widgets share: their base class `Panel`, its scripts, and the time limit for the code of a user."""
