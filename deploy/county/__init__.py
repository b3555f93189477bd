"""Build a fictional county in a running installation, through the HTTP API that its users use.

The example, the demo and the manual's pictures supply the content. Start at ``state.County``: its
users (``users``) take the usual steps (``actions``) while a simulated clock moves (``clock``).
"""
