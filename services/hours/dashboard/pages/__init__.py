"""The office dashboard and search pages."""
