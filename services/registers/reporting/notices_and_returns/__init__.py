"""Notices (通知) that an office sends to lower organisations, and their returns (报送).

A *notice* has a due day, and its *asks* may be indicators, a table, a file or the work report. Each
recipient has a *return*: a case that holds its read receipts and its *answer*, with the earlier
versions in its history. A return is *missing* while the sender still waits for it.
domain/records.py describes the stored keys.

An answer is for the whole organisation, so it *covers* those below. A recipient that *passes on* a
notice *collects* the returns below it and enters only its *own part*. An organisation's *share* is
its answer less the answers that it includes. An answer is *outdated* if a collected one has changed
since.
"""
