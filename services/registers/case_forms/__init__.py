"""The common parts of the office's records: their storage, options and per-organisation forms.

A *case* is an office record with a form and a status workflow, such as a plan item, project or
venue. Its ``CaseType`` (shared/cases) declares the fields and transitions.
"""
