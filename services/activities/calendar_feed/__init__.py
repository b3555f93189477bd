"""A volunteer's shifts as an iCalendar feed at a secret URL."""
