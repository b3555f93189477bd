"""The work report: an organisation's annual or half-year summary, written from its statistics.

It is edited, then submitted to the parent organisations. In ``domain``, ``yearly`` defines the
figures, ``prose`` words them, ``draft`` assembles the paragraphs, and ``pieces`` is text whose
figures follow the records.
"""
