"""Standing duties (值班), and the month in which an office fills a duty or a weekly series.

Each *day* of a duty is an activity of the duty's series, created ahead and closed by a job. A
*cell* is one role of one shift, and a *seat* is a person in it. A confirmed seat is an accepted
sign-up. The *draft* is the seats to add and remove, of which nobody is notified until confirmation.
A *standing assignment* drafts its person into the same cell every week or every other week.
An *exchange* is one-off cover: a swap, a replacement or a move. A *closure* has no duty days.
A *rota* is an office's own sheet or message, which ``shared.rotas`` reads into *turns*.
"""
