"""Roles and permissions, access tokens and encryption at rest."""
