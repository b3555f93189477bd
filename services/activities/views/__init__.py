"""Read-only queries that return data for pages and API responses. Outboxes are never exposed."""
