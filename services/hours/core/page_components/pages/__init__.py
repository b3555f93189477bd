"""Helpers for volunteers' pages and for office pages."""
