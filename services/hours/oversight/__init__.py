"""Checking and correcting credited hours."""
