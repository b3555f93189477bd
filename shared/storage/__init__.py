"""MongoDB code that the services share, such as indexes, outboxes, caches and paging."""
