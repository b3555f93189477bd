"""A simulated county, which plays random histories on all five services and checks properties.

See docs/develop/simulation.md. Start at ``features/``, where each feature lists what people do and
what must hold; ``histories.py`` plays, explores and shrinks.
"""
