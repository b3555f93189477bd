"""Read a duty rota (值班表) of any layout: find each name, and the days and shifts around it.

``reading.read_rota`` returns a *turn* for each name that it finds, and the unused text. A turn's
*slot* is its days and shifts. A turn is *doubtful* if it has a ``remark`` or unused text, which the
caller shows to staff. The package uses no database, and leaves open whatever a sheet does not say.

Text is first cut into tokens, each with a one-letter kind. A text's *shape* joins those letters, so
that regular expressions can match it: "11月2日 上午:王芳(请假)" has the shape "D S:N(O)".

    N name      O off (请假)           L leader's label    v venue
    D date      R stands in (替)       G signer's label    p phone
    W weekday   A changed to (改为)    H heading           n number
    K week      C other change         f filler            w any other word
    M month     S shift

1. ``tokens``, ``dates`` and ``cells`` cut the text.
2. ``structure``, ``header_rows`` and ``columns`` find the tables, and ``chats`` a chat's senders.
3. ``mentions`` reads one cell or line. ``tables`` and ``lines`` add the headings around it, and
   ``marks`` the legend.
4. ``dittos`` and ``stand_ins`` resolve references to other turns.
5. ``unused`` finds the words that no step used. ``stakes``, ``notes`` and ``periods`` tell which
   turns they govern, and ``misreadings`` weighs them. ``lost_zeros`` doubts a date such as 8.1.
"""
