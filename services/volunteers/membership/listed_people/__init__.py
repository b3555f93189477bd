"""Settle what a list of names leaves open: on-site entries, adulthood and ID numbers.

A *listed* person has no ID number, but a coordinator imported, entered or confirmed her.
"""
