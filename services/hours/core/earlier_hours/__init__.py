"""Hours from before Kindhours, which the volunteers service imports from a spreadsheet.

Their journals are defined in ledger/domain/imported.py.
"""
