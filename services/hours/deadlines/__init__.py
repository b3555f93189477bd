"""Statutory deadlines for the office's pending tasks, and reminders of them.

A *duty* is a pending staff task with a statutory deadline.
"""
