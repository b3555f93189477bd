"""Find the columns of hours per period or activity, and the subtotals among them.

For example::

    姓名 | 上年结转 | 1月 | 2月 | 3月 | 一季度 | 年龄
    王兰 | 10       | 2   | 3   | 1   | 6      | 52

The three months are periods, and 上年结转 (brought forward) is a balance. They get the field
"amounts" and are imported. 一季度 (first quarter) gets "subtotals" and is checked against its
months. 年龄 (age) stays unused. A grid may also have a column per activity, and ticks for hours.
"""
