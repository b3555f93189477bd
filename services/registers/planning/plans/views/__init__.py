"""The progress of plans, and their text for pages and Word."""
