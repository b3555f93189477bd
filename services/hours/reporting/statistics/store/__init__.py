"""Aggregate queries and yearly head counts."""
