"""Database access for sign-ups."""
