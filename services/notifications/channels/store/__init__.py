"""Delivery queues, alerts, recipients and channel settings."""
