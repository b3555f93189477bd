"""Seal both ledgers daily, verify them against their hash chains, and rebuild their balances.

A *book* is one of the two ledgers: hours or time credits. A *seal* is a signed daily checkpoint of
a chain. The organisations' *signing keys* sign both seals and certificates.
"""
