"""Fact rows, rollups and the frozen totals of confidential cases."""
