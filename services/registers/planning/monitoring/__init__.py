"""Monitoring of a plan of several years, such as the women's and children's plans (两规).

A *monitored indicator* is one goal of such a plan, such as "screening rate at least 70% by 2030".
It has a subject *area*, a direction, a responsible department, and a target, a *baseline* (the
value before the plan) or both. Its yearly values are entered for its own organisation alone, or
read from the indicator that is its *source*.
"""
