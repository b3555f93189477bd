"""Erasure: take a deleted person out of the messages that others have received."""
