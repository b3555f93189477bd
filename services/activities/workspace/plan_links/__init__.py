"""Linking a year's activities and duties to the work plan afterwards (归类), many at once.

An activity is *waiting* until it is *decided*: linked to an item of that year's plan, or said to be
*outside the plan*. While some are waiting, the registers service states no shortfall that they
could make up for. A duty is listed once, as its latest day, and all its days of the year follow.
"""
