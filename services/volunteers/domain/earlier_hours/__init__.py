"""Rules for importing hours from earlier records."""
