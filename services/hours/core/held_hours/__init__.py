"""Decide whose hours wait for another witness, a coordinator's confirmation or an ID number.

*Held* hours wait outside the ledger, and are credited once the reason is gone.
"""
