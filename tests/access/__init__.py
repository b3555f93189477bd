"""The access matrix: every route of all services, called by every role and power with each proof.

``office`` builds the callers and records, ``probes`` a request for each route, and ``matrix`` sends
them. ``make access-matrix`` writes the result to matrix.txt, with which the test compares it.
"""
