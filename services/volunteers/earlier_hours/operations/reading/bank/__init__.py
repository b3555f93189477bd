"""Read the books of an existing time bank, where hours served, hours spent and balance differ.

``finder`` gives a table's columns their meanings, with the help of ``words``, ``entry_types`` and
``points``. ``accounts`` adds up each person's rows, which ``..bank_figures`` reads.
"""
