"""Standing duties (值班), and the month in which an office fills a duty or a weekly series.

A duty is a weekly pattern of shifts. Each *day* of it is an activity of the duty's series, created
ahead and closed by a job. A day is *dropped* if the duty itself cancels it, as for a holiday or a
*closure* (a range of days without duty), and comes back once that cause has gone.

A *cell* is one role of one shift, and a *seat* is a person in it. A confirmed seat is an accepted
sign-up. The *draft* is the seats to add and remove, of which nobody is notified until confirmation.
It is stored as *entries*, as are the duty's *members* and their leave (see ``Entry``).
A *standing assignment* drafts its person into the same cell every week or every other week.
An *exchange* is one-off cover: a swap, a replacement or a move.

A *rota* is an office's own sheet or message, which ``shared.rotas`` reads into turns.
"""
