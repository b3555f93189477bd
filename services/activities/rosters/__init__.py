"""Rosters (花名册): search, export, saved views and the log of who read them.

``sign_ups`` defines a roster's rows and who may read them.
"""
