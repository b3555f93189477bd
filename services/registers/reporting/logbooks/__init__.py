"""Registers (台账): tables of activities, venues, families and other records for a period.

A *register* is generated from records, with each row keyed by column name. Offices print or export
it. A *layout* is a saved selection of a register's columns.
"""
