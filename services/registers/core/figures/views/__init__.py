"""Compute figures and the statistics of confidential cases."""
