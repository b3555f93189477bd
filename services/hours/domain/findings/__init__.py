"""Anomaly detectors: pure functions that flag suspicious credits ("findings") for review."""
