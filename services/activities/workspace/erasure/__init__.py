"""Removes an erased volunteer's names and nicknames from rotas and from texts that are shared."""
