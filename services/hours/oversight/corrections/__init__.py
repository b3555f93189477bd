"""Back-entries, correction requests and reversals: hours added or put right after the event.

- A *back-entry* (补录) records hours, with proof, for a volunteer who did not check in.
- A *correction request* is a volunteer's report of a wrong or missing entry.
  It can ask for *overtime*, which is time outside the shift (shared/overtime.py).
- Both are *submissions*, which a second person decides. A *proof* is the evidence for one.
- A *batch* is the back-entries (its *lines*) that are submitted together: those of a paper sheet or
  list, which the activities service sends, or a single one from the API. Every back-entry is
  decided as a line of its batch, except the one that an accepted request creates.

Their fields and statuses are described in domain/records.py.
"""
