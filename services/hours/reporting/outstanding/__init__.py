"""Batches of back-entries that await approval, and reminders to an office that is late.

shared/office/outstanding describes how the batches reach a page.
"""
