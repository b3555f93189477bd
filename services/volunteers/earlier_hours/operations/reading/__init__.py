"""Turn the spreadsheets in which offices keep hours into dated amounts.

``interpret`` decides what each table's columns mean and leaves a ``TableInterpretation`` with it.
``amounts.read_amounts`` then applies that plan to each row. A table whose columns a mapping file
names has no plan, and its ``findings`` are None.

The modules share these terms:

- A *layout* is one table of the file, and a *heading* is one of its columns.
- A *field* is a column's meaning, such as "hours" or "date". ``operations/columns.py`` lists them.
  The field "" means that the column is unused, so ``layout.assign(heading, "")`` leaves it out.
- A column is *chosen* if the user has said what it means. ``layout.assign`` never overrides that.
- A *caption* is the sheet's name or a title. ``layout.stated`` holds what captions say of all rows.
- A *grid* has a column of hours for each period or activity. A *slot* describes one such column.
- A *balance* is hours brought forward from before the table, or what is left in a time bank.
- A *question* must be answered before the table is read. A *proposal* is a guess that is already
  applied and awaits confirmation. An *offer* is a checkbox, and applies once it is accepted.
- An offer is a ``Tick``. ``is_on`` is its guessed answer, and ``is_open`` preselects no answer.
- ``layout.covered`` holds the columns and fields for which nothing more is to be proposed.
- ``layout.is_on_page`` marks an import through the web page, where the user confirms every guess.
- ``layout.findings`` is the table's plan, and ``layout.problem`` says why it is not imported.
"""
