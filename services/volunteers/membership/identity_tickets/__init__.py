"""Release ID numbers for a hand-over or a certificate: see shared/security/identity_tickets.py."""
