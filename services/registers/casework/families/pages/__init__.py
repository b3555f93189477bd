"""The pages of families, pairings, visits and gifts."""
