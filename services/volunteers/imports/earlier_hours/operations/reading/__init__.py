"""Turn the spreadsheets in which offices keep hours into dated amounts.

``interpret`` decides what each table's columns mean and leaves a ``TableInterpretation`` with it.
``amounts.read_amounts`` then applies it to each row. A table whose columns a mapping file
names has none.

The modules share these terms, besides those of ``shared.imports``:

- A *grid* has a column of hours for each period or activity. A *slot* describes one such column.
- A *balance* is hours brought forward from before the table, or what is left in a time bank.
- A *tick* is a mark such as √ in place of hours. The class ``Tick``, a checkbox, is unrelated.
- A table's *findings* are its ``TableInterpretation``, which is kept in ``layout.findings``.
"""
