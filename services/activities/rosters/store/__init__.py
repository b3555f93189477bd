"""Database access for rosters."""
