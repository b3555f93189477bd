"""Copy what decides a star rating, and rate the people of a search result."""
