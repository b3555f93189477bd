"""Record attendance afterwards, from a paper sheet or a list, as one batch of back-entries.

A *sheet* is some shifts with their places: who was planned or came, and what is known of each. The
organiser submits its lines, which are stored as a batch with one *statement* per person and shift:
present, absent or replaced. The hours service decides and credits the batch. Its events update the
statements, and its credits put the attendance on the roster (see ``credited_minutes``).
"""
