"""Carry volunteers, teams and roles along when an organisation moves or merges."""
