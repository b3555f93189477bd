"""Committee members and delegates (执委、妇女代表): their terms, contact villages and duties.

- A *term* (届) is one organisation's committee from one election to the next. Its ``ends`` is only
  the scheduled end; ``domain.ended_on`` gives the real one. A *handover* (换届) begins the next.
- A *member* record is one woman's *seat* in one term: a post, the role of delegate, or both. It
  stores her name as ``title``. ``since`` is her first day in office, and ``until`` her first day
  out of it, or None. Her records in consecutive terms share a ``holder_id``.
- A *duty* is an entry in her yearly record of work (履职记录), such as a meeting that she attended.
- A village's *contacts* are the members assigned to it. A member's contacts are the volunteers with
  whom she keeps in touch.
"""
