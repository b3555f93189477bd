"""The office search for certificates."""
