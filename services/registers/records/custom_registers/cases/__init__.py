"""The case types of definitions and rows, and their import, export and search."""
