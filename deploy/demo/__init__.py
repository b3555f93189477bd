"""Simulate a fictional county's season through the real API and broker, and verify the hours."""
