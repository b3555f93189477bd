"""The overview page, and the figures on Today and on a team's page."""
