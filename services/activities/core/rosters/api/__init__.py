"""API routes for rosters and for the rota of a weekly series."""
