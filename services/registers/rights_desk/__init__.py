"""Help requests and incidents, and the rights desks (权益岗) that handle them in confidence.

A *desk* is the group of staff who handle an organisation's confidential cases. A *help request* is
a confidential case about a person who asks the federation for help, and a *petition* one that needs
a formal written decision. A *receipt* is the secret 16-digit code with which a sender without an
account returns to a request. An *incident* is a case in which a woman or child is harmed.
"""
