"""Transfers of service records between organisations, and mergers of organisations.

*Custody* is the right to certify a volunteer's recorded hours. A *succession* passes it on after a
merger or dissolution.
"""
