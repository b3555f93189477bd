"""The form for an activity's results, which accepts input such as 120余人, 1,000份 or 52.75万元."""

from decimal import Decimal
from typing import Any

from marshmallow import ValidationError, fields, validate

from services.activities.core.closing.domain.archive import MAX_GOODS
from services.activities.core.closing.schemas import ResultsInput
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form
from shared.parsing.numbers import COUNT, YUAN, head_count_in, number_in
from shared.web.schemas import Input, Text

_INVALID_COUNT = Bilingual("请填写整数，例如 800。", "Enter a whole number, like 800.")
_INVALID_AMOUNT = Bilingual(
    "请填写金额，最多两位小数，例如 500 或 500.50。", "Enter an amount, like 500 or 500.50."
)
_MISSING_QUANTITY = Bilingual(
    "请填写数量；没有发放请填 0。", "Enter the quantity, or 0 if none was handed out."
)
_MISSING_NAME = Bilingual("请填写物品名称。", "Enter the name of the item.")


class Amount(fields.Field[int]):
    """A number with an optional unit, stored multiplied by ``scale`` (100 for yuan to fen)."""

    def __init__(self, scale: int, error: Bilingual, unit: str = COUNT) -> None:
        super().__init__(load_default=0)
        self._scale = scale
        self._error = error
        self._unit = unit

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> int:
        text = str(value)
        number = head_count_in(text) if self._unit == COUNT else number_in(text, self._unit)
        if number is None or number * self._scale % 1:
            raise ValidationError(str(self._error))
        return int(number * self._scale)


class _Row(Input):
    """One kind of goods and its quantity."""

    name = Text(load_default="", min=0, max=30)
    number = Amount(1, _INVALID_COUNT)


class ResultsForm(Input):
    """Results: people reached (``guests``), goods, and money, loaded as ``fen`` (0.01 yuan)."""

    guests = Amount(1, _INVALID_COUNT)
    goods = fields.List(
        fields.Nested(_Row()), load_default=list, validate=validate.Length(max=MAX_GOODS)
    )
    fen = Amount(100, _INVALID_AMOUNT, YUAN)


def parse_results(form: Form) -> JsonDict:
    """Return {guests, goods, fen}, without goods whose quantity is 0. Raises ValidationError."""
    loaded = form.load(ResultsForm())
    goods: dict[str, int] = {}
    for index, row in enumerate(loaded["goods"]):
        if row["number"] and not row["name"]:
            raise ValidationError({f"goods.{index}.name": [str(_MISSING_NAME)]})
        if row["name"] and not form.value(f"goods.{index}.number").strip():
            raise ValidationError({f"goods.{index}.number": [str(_MISSING_QUANTITY)]})
        if row["number"]:
            goods[row["name"]] = goods.get(row["name"], 0) + row["number"]
    results: JsonDict = ResultsInput().load({**loaded, "goods": goods})
    return results


def results_form_values(results: JsonDict) -> JsonDict:
    """Convert stored results to form values, with an empty row for another item."""
    rows = [{"name": name, "number": number} for name, number in results["goods"].items()]
    fen = Decimal(results["fen"]) / 100
    return {
        "guests": results["guests"],
        "goods": [*rows, {"name": "", "number": ""}],
        "fen": f"{fen:.2f}".removesuffix(".00"),
    }
