"""Claim a record with a code, check a pair in person, and decide or undo a claim."""
