"""The example: the fictional county that a trial installation starts with.

``builder`` creates it through the API from the content in ``county`` and ``programme``: an
``early_history`` of one activity a month, most of it imported from ``paper_records``, then three
busy months and the next two weeks.
``lifecycle`` decides at each start whether to create, keep or discard it. Meanwhile visitors see
the ``progress_page``.
"""
