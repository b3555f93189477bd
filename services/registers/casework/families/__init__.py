"""Families in need (困难家庭), with their pairings, visits and gifts. All are confidential.

- *Care records* are the families, pairings, visits and gifts. Only *local* coordinators read them:
  those of the record's own organisation. Higher levels see metadata, such as the number and state.
- A family's record is named after its *main person*. The other people are its ``members``.
- A *pairing* (结对) assigns *helpers*, a volunteer or a team, to visit a family or a village
  regularly. It lets them read that family's record.
- A *regrant* is a coordinator's confirmation that a pairing passes from a merged duplicate profile
  to the one that remains. Access never follows a merge by itself.
- A *timed* visit runs until the volunteer ends it, and earns hours once a coordinator confirms it.
  It was *never ended* if it has run for more than eight hours.
- A *concern* is a visitor's report that a family needs help or is in danger.
- A *screening* is a criminal record check, which visitors of children need every year.
- A *pause* bars a volunteer from all home visits after an allegation. Its *sources* are the help
  requests and incidents that may hold the allegation. A *return* is a paused person's new,
  reinstated or merged account.
"""
