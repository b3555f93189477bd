"""Help requests and incidents, and the rights desks (权益岗) that handle them in confidence.

- A *desk* is the coordinators appointed to handle an organisation's confidential cases, and has
  that organisation's id. A *seat* is a confirmed appointment. It *lapses* when the member stops
  being an active coordinator.
- A *help request* is a case about a person who asks the federation for help, and a *petition* one
  that needs a formal written decision. An *incident* is a case in which a woman or child is harmed.
- An *exclusion* hides a case from a person or organisation for good. A member is *eligible* for a
  case unless it excludes them. If no member is, the desk above *inherits* the case. A case's
  ``keep_from`` is free text on who must not know: members and advisers named in it are excluded.
- A case is *unattended* if no desk can inherit it. Its desk then has a *vacancy*, as has an empty
  desk with none above it.
- A case's *chain* is its handling desk and the desks above it. To *escalate* is to alert the next.
- An *adviser* is an outsider, such as a lawyer, who is invited to one case until a set date.
- A *receipt* is the secret 16-digit code with which a sender without an account returns to a
  request. An *addition* is a further message from that sender.
- A *flood* is too many online requests from one network. They await *triage*.
"""
