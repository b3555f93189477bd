"""Use cases for templates, hand-overs and their corrections."""
