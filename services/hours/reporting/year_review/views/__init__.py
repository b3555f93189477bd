"""The totals of a year, and the layout of its card."""
