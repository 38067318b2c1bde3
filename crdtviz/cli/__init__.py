"""The command line. `options` defines the commands, `commands` carries them out, and `entry` gives the exit status."""
