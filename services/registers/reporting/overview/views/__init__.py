"""Read the table of the work, its records, and a year's measures."""
