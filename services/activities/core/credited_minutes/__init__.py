"""Show on the roster the minutes that the hours service has credited.

The id of a credit's journal increases with each update.
"""
