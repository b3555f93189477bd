"""Registers (台账) that an office defines for itself and the organisations below it.

A *register* is a definition with columns. Its *rows* are cases of a type that is built from that
definition for each request. Its count and its sums are indicators.
"""
