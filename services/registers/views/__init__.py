"""Read-only queries of the registers service."""
