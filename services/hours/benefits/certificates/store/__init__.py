"""Certificates, signatories, signing keys, and the queries that fill a certificate."""
