"""Pages for attendance."""
