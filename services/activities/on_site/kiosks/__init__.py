"""Kiosks: tablets at which people on duty check in and out with their personal code.

A *kiosk* belongs to one venue. Staff add it on their own device and type its *pairing code* into
the tablet, which receives a *token* that opens nothing else. A *scan* is one entry of a code: the
personal QR code of the day, or a *kiosk code*, whose ten digits last until they are replaced
or the account starts a new generation.
"""
