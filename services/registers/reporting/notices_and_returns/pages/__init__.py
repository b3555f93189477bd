"""The pages of notices and returns."""
