"""Office records and form settings."""
