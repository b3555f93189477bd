"""Registers (台账): tables of activities, venues, families and other records for a period.

Offices print or export them. A *layout* is a saved selection of a register's columns.
"""
