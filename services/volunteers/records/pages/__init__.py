"""Labels and query strings that the pages of all features share."""
