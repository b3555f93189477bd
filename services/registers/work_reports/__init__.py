"""The work report: an organisation's annual or half-year summary, written from its statistics.

It is edited, then submitted to the parent organisations. A *sentence* is a list of pieces: literal
text, or a reference to a figure whose current value is filled in.
"""
