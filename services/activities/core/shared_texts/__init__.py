"""Hides protected names and personal numbers in typed text that leaves the office."""
