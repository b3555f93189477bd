"""The rates that the work report calculates. They can be targets, and are never entered."""

from services.registers.core.figures.domain.figures import Figure
from services.registers.core.figures.domain.indicators import Indicator
from shared.parsing.numbers import PERCENT

_HANDLED = Indicator(
    "handled_rate", "信访处理率", "share of help requests handled", PERCENT, "ratio", True
)
_COVERAGE = Indicator(
    "units_rate", "单位妇联组织组建率", "share of workplaces with a federation", PERCENT, "ratio"
)
RATES = {rate.key: rate for rate in (_HANDLED, _COVERAGE)}
RATE_FIGURES = {
    _HANDLED.key: Figure("sum:people", {"what": "reported", "kind": "handled"}, "in", "help"),
    _COVERAGE.key: Figure("rows", {"what": "organisation", "kind": "unit"}, "standing", "units"),
}
