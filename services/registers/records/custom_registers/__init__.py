"""Registers (台账) that an office defines for itself and the organisations below it.

A *register* is a definition with columns. Its *rows* are cases of a type that is built from that
definition for each request, and a row's *owner* is the organisation to which it belongs. Its count
and its sums are indicators.

A register's ``counting`` is "amount" if a row counts in the year of its date, as a loan does, and
"stock" if it counts until it ends, as a workshop does. Only coordinators may open a register that
``names_people``.
"""
