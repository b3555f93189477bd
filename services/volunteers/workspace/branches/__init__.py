"""A branch's own site settings and its share of SMS codes. See shared/replicas/branches.py."""
