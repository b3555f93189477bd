"""Certificates, signatories, and the queries that fill a certificate."""
