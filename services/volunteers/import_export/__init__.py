"""Move in and out: import and export organisations, volunteers, teams and qualifications."""
