"""The office search for activities."""
