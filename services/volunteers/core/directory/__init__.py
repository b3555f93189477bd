"""The volunteer directory: search, export, message and invite."""
