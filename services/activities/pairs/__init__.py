"""Pairs: a person on a shift may have both an account and a profile on the office's list.

The volunteers service finds the pairs and records the answer. This feature decides who may give it.
"""
