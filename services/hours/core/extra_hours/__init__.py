"""Approval of hours over the daily limit by a parent organisation."""
