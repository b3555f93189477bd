"""The organisation tree: cities, counties, towns, villages, grids and units."""
