"""Read and export rosters and the rota of a weekly series."""
