"""Assemble a report and export it."""
