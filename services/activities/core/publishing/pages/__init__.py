"""Pages for publishing activities."""
