"""Start and supervise the services and their servers as processes on one machine."""
