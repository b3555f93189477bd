"""Data downloads and erasure (Personal Information Protection Law, articles 45 and 47).

The volunteers service publishes a request. Every other service works through its inventory
(shared/storage/inventory.py) and replies. After the last reply, the volunteers service does its own
part and marks the request complete. Redelivery finishes interrupted work.
"""
