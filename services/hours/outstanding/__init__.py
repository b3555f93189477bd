"""Batches of back-entries that await approval; see shared/office/outstanding."""
