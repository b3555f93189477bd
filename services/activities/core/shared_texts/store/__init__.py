"""Reads the records that decide what a shared text hides."""
