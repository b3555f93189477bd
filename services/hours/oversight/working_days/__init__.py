"""The working-day calendar, by which deadlines run: official holidays and local exceptions."""
