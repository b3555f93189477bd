"""Roll call without a network, and the personal QR codes that an organiser's phone scans.

A *tap* is one check-in or check-out recorded on an organiser's phone while offline. A *visit* is
one tap, or a check-in tap paired with its check-out.
"""
