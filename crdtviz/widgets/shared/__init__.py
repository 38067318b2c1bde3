"""What all widgets share: their base class `Panel`, its scripts, and how they run the code of a user."""
