"""A volunteer's shifts as an iCalendar feed at a secret URL, and a list of her links and codes."""
