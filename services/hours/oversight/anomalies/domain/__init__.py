"""Anomaly detectors: pure functions over credited attendances."""
