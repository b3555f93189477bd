"""Fill somebody else's empty table, and keep its formatting, validations and other sheets.

``blanking.make_blank`` finds the table in an upload and removes its example rows. Only that *blank*
may be stored. ``filling.fill`` writes rows into a copy of it, and ``guidance.read_guidance``
collects its hints and drop-down lists.

A table has a *head* (title, headings and instructions), a *body* for the rows, and perhaps a *foot*
(total, notes and signatures), which moves down when the body is too short.
"""
