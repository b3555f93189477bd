"""This service's parts of the office's start page and search."""
