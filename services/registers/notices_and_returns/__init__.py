"""Notices (通知) that an office sends to lower organisations, and their returns (报送).

A *notice* has a due day and may ask for indicators, a table, a file or the work report. Each
recipient has a *return*: a case that holds its read receipts and its *answer*, with the earlier
versions in its history. An answer is for the whole organisation, so it *covers* those below. A
recipient that passes a notice on *collects* the returns below it and enters only its own part.
"""
