"""Read the books of an existing time bank, where hours served, hours spent and balance differ.

``finder`` gives a table's columns their meanings, with the help of ``words``, ``entry_types`` and
``points``. ``figures`` reads one row, and ``accounts`` adds up each person's rows.
"""
