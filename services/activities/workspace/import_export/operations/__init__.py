"""Use cases for importing and exporting activities."""
