"""The tablet's page, the office's list of kiosks, and the pages of a kiosk code."""
