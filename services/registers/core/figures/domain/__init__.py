"""Fact rows, figures and their privacy rules."""
