"""Database access for replicas."""
