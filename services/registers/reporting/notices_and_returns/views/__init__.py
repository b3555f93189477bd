"""Read models of notices and returns. Their callers check access."""
