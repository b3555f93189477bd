"""Hour rules: dated settings that an organisation defines and its descendants inherit.

``Rules`` holds one set of values; ``RuleBook`` resolves them for an organisation and date. A change
needs a second approver.
"""
