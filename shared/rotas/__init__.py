"""Read a duty rota (值班表) of any layout: find each name, and the days and shifts around it.

``reading.read_rota`` returns a *turn* for each name that it finds. It knows no duty and no
database, and leaves whatever a sheet does not say open for its caller to ask.

``tokens`` and ``dates`` cut a text into names, days, shifts and remarks, and ``mentions`` relates
those of one cell or line. ``lines`` carries headings down a message. ``tables`` looks along a
name's row and column, which ``structure`` has classified. ``marks`` reads a sheet's key,
and ``chats`` the senders of a copied chat. ``references`` settles 同上 and stand-ins at the end.
"""
