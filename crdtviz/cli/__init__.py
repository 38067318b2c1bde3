"""The command line.

`options` defines the commands and their flags, `commands` carries them out, and `entry` turns the result into output
and an exit status. `terminal` shows progress and errors, and `lab` opens the lessons. `checksums` tells it
which of them are unchanged.
"""
