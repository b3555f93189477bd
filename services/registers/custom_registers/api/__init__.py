"""The API of custom registers and their rows."""
