"""Approval of hours over the daily limit by a parent organisation.

A *long day* is a day on which a volunteer exceeded the daily limit on hours.
"""
