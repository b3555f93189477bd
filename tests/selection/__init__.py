"""Select the tests that a change can affect, for ``make test CHANGED=yes``.

A complete ``make test`` loads ``recorder``, which uses ``probes`` to note each test's *uses*: the
functions that it called, the files that it read and the processes that it started. ``record``
stores them with a ``snapshot`` of the source. Later, ``impact`` turns the differences from that
snapshot into affected uses, ``choice`` finds the tests that have them, and ``plugin`` runs those.

A *scope* is work that is done once and then serves many tests: a module's import, a shared fixture,
a cached function. Its uses are recorded under its own name, and count for whoever relies on it.
"""
