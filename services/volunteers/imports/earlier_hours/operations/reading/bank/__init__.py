"""Read the books of an existing time bank, where hours served, hours spent and balance differ.

A table has a line for each person, or is a *passbook*, with one for each deposit or withdrawal.
This is the first kind::

    姓名 | 上月结余 | 本月存入 | 本月兑换 | 余额
    王兰 | 10       | 4        | 2        | 12

These columns get the fields "name", "opening", "hours", "spent" and "balance". Spending lowers the
balance that opens the volunteer's wallet, but never the hours served.

``finder`` recognises such a table, and ``figure_fields`` gives its columns their meanings.
``accounts`` adds up each person's rows, which ``..bank_figures`` reads.
"""
