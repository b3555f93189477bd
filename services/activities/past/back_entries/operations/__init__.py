"""Load a sheet, submit its lines, and follow the decision on them."""
