"""Erase the location of whatever was planned at a venue before it became a shelter."""
