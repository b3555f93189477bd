"""The volunteers service: people, their accounts and roles, organisations and teams.

README.md lists its features.
"""
