"""Standing duties (值班) and their monthly rotas."""
