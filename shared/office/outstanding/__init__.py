"""An office's outstanding records in a period, and the warning that its figures are incomplete.

Two things are *outstanding*: past shifts whose attendance nobody has confirmed, which the
activities service knows, and batches of back-entries that await approval, which the hours service
knows. Each has an ``outstanding`` feature with its query. A page prints
``ui.incomplete(organisation_id, first, last)``, and nginx gathers both (shared/pages/gathering.py).
"""
