"""The access log and the rate-limit counters."""
