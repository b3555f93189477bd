"""The directory page with its filters and saved searches, and the actions on a result."""
