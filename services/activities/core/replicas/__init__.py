"""Replicas of volunteers, organisations, teams and cases.

A *case* is a plan item, project or venue of the registers service. ``profile_changes`` applies
volunteer events.
"""
