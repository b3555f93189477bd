"""The registers service: the office's plans, records, statistics and reports.

README.md lists its features.
"""
