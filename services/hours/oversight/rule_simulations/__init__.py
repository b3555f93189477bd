"""Rule simulations: who would gain or lose past hours under other rules.

A simulation, called a *trial* in storage and in the API, is a dry run over a past period. A second
coordinator can then apply it.
"""
