"""Hours, time credits and records follow a merge of duplicate volunteer profiles.

The rules for moving a credit are in ledger/domain/merges.py.
"""
