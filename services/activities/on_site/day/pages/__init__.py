"""The day's page, and the preview of a pasted list."""
