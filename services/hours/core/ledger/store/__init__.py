"""Journals, accounts and hash chains."""
