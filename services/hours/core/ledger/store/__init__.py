"""Journals, accounts, hash chains and the star ratings granted on application."""
