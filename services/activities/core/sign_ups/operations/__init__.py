"""Use cases for sign-ups."""
