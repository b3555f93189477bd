"""The example: the fictional county that a trial installation starts with, three months old.

``builder`` creates it through the API from the content in ``county`` and ``programme``.
``lifecycle`` decides at each start whether to create, keep or discard it.
"""
