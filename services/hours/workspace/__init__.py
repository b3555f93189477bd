"""The service's part of the office's pages, and work that spans the other groups."""
