"""Statutory deadlines for the office's pending tasks, and reminders of them.

A *deadline* is a pending staff task with the date by which the law requires it. The API calls it a
duty, and so does the job ``remind_of_duties``.
"""
