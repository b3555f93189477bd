"""Import venues, families and committees, and export this service's records."""
