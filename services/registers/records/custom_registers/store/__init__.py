"""Definitions, rows and running sums, and the erasure of values."""
