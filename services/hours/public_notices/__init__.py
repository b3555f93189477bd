"""Public notice (公示) of credited hours, and objections to them.

*Public notice* is the period in which members can object to credited hours before they become
final.
"""
