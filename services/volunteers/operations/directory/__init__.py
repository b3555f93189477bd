"""Use cases of the volunteer directory: search, export and group messages."""
