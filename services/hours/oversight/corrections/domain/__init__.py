"""Validation, evidence and errors of back-entries and correction requests."""
