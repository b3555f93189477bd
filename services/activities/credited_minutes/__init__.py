"""Show on the roster the minutes that the hours service has credited.

A *credit* is the minutes counted for one attendance. A *journal* is one posting in the hours
ledger; a credit's journal id increases with each update.
"""
