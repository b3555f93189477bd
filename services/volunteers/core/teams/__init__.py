"""Volunteer teams, with their leaders and members."""
