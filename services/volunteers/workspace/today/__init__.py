"""The volunteers service's share of Today: its tasks, and the first-day checklist.

shared/office/checklist.py lists the checklist's steps.
"""
