"""Helpers shared by the repositories."""
