"""Reporting periods, and what journals add to the running counts."""
