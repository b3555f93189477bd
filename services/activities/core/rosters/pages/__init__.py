"""Office pages for rosters, and the downloads of a weekly series' rota."""
