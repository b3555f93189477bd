"""Measure how a change of activities affects sign-ups, for ``shared.impacts`` to confirm."""
