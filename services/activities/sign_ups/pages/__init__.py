"""Pages for sign-ups."""
