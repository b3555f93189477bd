"""Reports, returns and tables that are made from the records."""
