"""The case type of venues, and its import and export."""
