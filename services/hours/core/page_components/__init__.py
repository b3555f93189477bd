"""Helpers and template macros that the pages of several features use."""
