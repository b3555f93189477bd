"""Allocate, post and reverse hours, and build their events."""
