"""Database access for stored activities."""
