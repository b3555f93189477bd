"""The table on Hours › Totals, its printed form and its download."""
