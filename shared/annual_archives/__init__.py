"""Annual archives: a year's records as BagIt packages of PDF/A-2b and JSON.

A *package* holds an organisation's records of one year, for handing to an archive. Each item in it
has a permanent file number.

A service lists its records as ``Entry`` objects (items.py). Web processes queue and stream packages
(service.py), and a short-lived child of the worker builds them (process.py, builder.py).
"""
