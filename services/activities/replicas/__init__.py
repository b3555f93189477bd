"""Replicas of volunteers, organisations, teams and cases.

A *replica* is this service's copy of another service's record, updated by events. An organisation's
*path* lists the ids from the root organisation down. A *case* is a plan item, project or venue of
the registers service. ``profile_changes`` applies volunteer events.
"""
