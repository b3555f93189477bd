"""Relay events from the outboxes to RabbitMQ, and consume them in batches."""
