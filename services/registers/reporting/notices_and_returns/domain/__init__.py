"""The rules of notices and returns."""
