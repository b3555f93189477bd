"""Statistics: count the records of all services, within the privacy rules.

A *fact row* (``Line``) is one countable record, such as a session held or an attendance. In it,
``what`` is the row type, ``who`` the volunteer, ``path`` the organisation, ``ids`` the linked
records and ``fen`` money in 0.01 yuan. A *figure* is a count or sum over fact rows, and a *rollup*
holds their precomputed totals by type, organisation and month. A *series* holds an organisation's
hours, distinct volunteers and newcomers by day. A *path* lists organisation ids from the root
downwards, as "/id/id/". A *unit* is an organisation or a team.
"""
