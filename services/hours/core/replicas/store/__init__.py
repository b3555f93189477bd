"""Replicas, and the history of volunteers' organisations with its yearly head counts."""
