"""Back-entries, correction requests and reversals: hours added or put right after the event.

- A *back-entry* (补录) records hours, with proof, for a volunteer who did not check in.
- A *correction request* is a volunteer's report of a wrong or missing entry.
  It can ask for *overtime*, which is time outside the shift (shared/overtime.py).
- Both are *submissions*, which a second person decides. A *proof* is the evidence for one.
- A *batch* is the back-entries (its *lines*) of one paper sheet or list, which the activities
  service submits together.

Their fields and statuses are described in domain/records.py.
"""
