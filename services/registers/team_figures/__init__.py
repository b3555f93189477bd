"""A team's figures for the year, as a fragment of the team's page."""
