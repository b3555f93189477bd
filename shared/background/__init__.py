"""A service's worker process and its periodic jobs.

A service may have several workers. All consume events, but only the *leader* runs the relay and the
jobs.
"""
