"""Database access for attendance."""
