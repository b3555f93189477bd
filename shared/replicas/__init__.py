"""Each service's local copies of people, organisations, teams and site settings."""
