"""The case types of families, pairings, visits, gifts and their safeguards."""
