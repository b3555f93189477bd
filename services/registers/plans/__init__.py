"""The annual work plan (工作计划): items, targets, assignment and assessment.

A *plan item* (``task`` in storage) is one piece of an organisation's annual work, with numeric
targets. Assigning it to a lower organisation creates a linked item there, an *assignment*.
"""
