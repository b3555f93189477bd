"""Build Word and Excel files."""
