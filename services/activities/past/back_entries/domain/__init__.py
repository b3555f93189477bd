"""The records of a batch, the places of a sheet, and the rules for a line."""
