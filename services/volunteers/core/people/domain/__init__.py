"""Rules for volunteers' records."""
