"""The collections of duties and of their imported rotas."""
