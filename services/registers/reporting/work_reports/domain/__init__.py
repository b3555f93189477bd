"""Draft and render a report's text."""
