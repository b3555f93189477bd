"""Desks, ties, alert deliveries and rate limits."""
