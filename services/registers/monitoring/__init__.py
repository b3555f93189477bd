"""Monitoring of a plan of several years, such as the women's and children's plans (两规).

A *monitored indicator* has a baseline, a direction, a target and a responsible department. Its
yearly values are entered for its own organisation alone, or read from one of the indicators.
"""
