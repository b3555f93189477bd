"""A profile after registration: corrections, claims, merges, moves and privacy."""
