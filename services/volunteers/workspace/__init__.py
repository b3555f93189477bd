"""The site's settings, and the service's part of the office's pages."""
