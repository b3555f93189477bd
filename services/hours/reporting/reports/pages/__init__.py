"""Office pages for a year's totals and for the export to the national system."""
