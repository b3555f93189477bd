"""Hour rules: dated settings that an organisation defines and its descendants inherit.

``Rules`` holds one set of values; ``RuleBook`` resolves them for an organisation and date.
"""

from services.hours.domain.rules.book import Row, RuleBook, Source
from services.hours.domain.rules.values import DAY, Rules

__all__ = ["DAY", "Row", "RuleBook", "Rules", "Source"]
