"""Rewards that volunteers redeem with time credits and collect from the office.

An *offer* is a reward on sale. A *reservation* is one that has been paid for, to be collected with
a code.
"""
