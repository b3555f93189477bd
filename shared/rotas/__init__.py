"""Read a duty rota (值班表) of any layout: find each name, and the days and shifts around it.

``reading.read_rota`` returns a *turn* for each name that it finds, and the unused text.
It knows no database, and leaves whatever a sheet does not say open for its caller to ask.

``tokens`` and ``dates`` cut a text into names, days, shifts and remarks, and ``mentions`` relates
those of one cell or line. ``lines`` carries headings down a message. ``tables`` looks along a
name's row and column, which ``structure``, ``header_rows`` and ``columns`` have classified.
``marks`` reads the legend, and ``chats`` the senders of a copied chat.
``dittos`` and ``stand_ins`` run last.

``unused`` finds the words that none of these used. ``table_texts``, ``lines`` and ``notes`` give
them to the turns that they govern.
"""
