"""Repositories of back-entries, their batches, correction requests and proof files."""
