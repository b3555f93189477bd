"""Laws that hold for an API operation whichever action sends it; one module per law.

Each module has a table of the operations that it covers. On a probed step, ``probing`` wraps the
step's requests in them, so an action needs no code of its own for a law.
"""
