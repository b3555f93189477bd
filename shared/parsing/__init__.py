"""Read text, numbers and identifiers as people type and paste them.

The meaning of a cell has one grammar for each kind: ``clock_times``, ``dates``, ``durations``,
``amounts`` and ``marks``. Each ``read_…`` function returns a ``CellReading``: every possible
meaning, and the text that it did not use. The caller chooses from its context, or asks.
"""
