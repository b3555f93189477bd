"""Public notice (公示) of credited hours, and objections to them.

*Public notice* (公示) is the period in which members can object to credited hours before they
become final. A *batch* is the notice for one organisation's credits in one block of the ledger,
with a *line* for each credit. A credit is *held* while an objection to it is open.
"""
