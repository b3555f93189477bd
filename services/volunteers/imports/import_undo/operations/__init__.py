"""The recording of an import's changes, and their reversers."""
