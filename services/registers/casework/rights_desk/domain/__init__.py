"""Rules for desks, exclusions, alerts and help requests."""
