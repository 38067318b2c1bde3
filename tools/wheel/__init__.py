"""What building the package needs besides pyproject.toml."""
