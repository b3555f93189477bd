"""The columns of a list of venues, for both import and export."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from marshmallow import ValidationError, fields, validate

from services.registers.core.figures.domain.venue_types import PRESETS
from services.registers.records.venues import domain
from services.registers.records.venues.cases.venues import STANDARD, VENUES
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.imports.columns import Column, parse_count, parse_yes_no, text_up_to
from shared.imports.json_cells import json_as
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.parsing.date_forms import DATE_OR_SPAN
from shared.parsing.numbers import METRES, number_in
from shared.parsing.periods import parse_last_period

FIELDS = {field.name: field for field in VENUES.fields}
_MAX_CUSTOM_LENGTH = 500
_MAX_CUSTOM_NUMBER = 1_000_000_000
_START_HELP = (
    "填阵地建成的日期。不填的，从导入当天起算作现有阵地，但不算哪一年新建的。",
    (
        "Enter the day on which the venue opened. If blank, it counts as existing from the day of "
        "the import, but not as newly opened."
    ),
)
# The labels of each built-in type: Chinese first, then English, then other accepted names.
TYPE_LABELS = {key: (row.zh, row.en, *domain.SYNONYMS[key]) for key, row in PRESETS.items()}
_LEVELS = {
    "county": (
        *FIELDS["level"].choices["county"],
        "县级",
        "区级",
        "区级示范",
        "县(区)级",
        "the county",
    ),
    "city": (*FIELDS["level"].choices["city"], "市级", "the city"),
    "province": (*FIELDS["level"].choices["province"], "省级", "the province"),
}
AREA_HEADING = re.compile(r"(?:场地|建筑|使用|占地)?面积\(?(平方米|平米|m2|亩)?\)?")
START_DATES = ("since", "model_since")


def type_label_in(text: str) -> str | None:
    """Return the only type in a title or a venue's name. 妇女儿童之家 could be either."""
    types = [labels[0] for labels in TYPE_LABELS.values() if any(label in text for label in labels)]
    is_joint = re.search("妇女[、和与(（]?儿童", text)
    return types[0] if len(types) == 1 and not is_joint else None


def _parse_radius(text: str, _formats: Sequence[str]) -> int:
    metres = number_in(text, METRES)
    return parse_count(text if metres is None else f"{metres:f}")


def _column(name: str, *also: str, **options: Any) -> Column:
    """Build the column for a field of the venue form."""
    field = FIELDS[name]
    options.setdefault("parse", text_up_to(field.maximum))
    options.setdefault("choices", field.choices)
    zh_help, en_help = field.hint
    return Column(
        name,
        field.zh,
        field.en.capitalize(),
        zh_help,
        en_help,
        required=field.required,
        also=also,
        **options,
    )


COLUMNS = (
    _column("title", "阵地名称", "站点名称", example="和平村妇女之家"),
    _column(
        "type",
        "阵地类型",
        "类别",
        "阵地类别",
        same_for_all=True,
        choices=TYPE_LABELS,
        has_own_choices=True,
        stated_in=type_label_in,
        default=("按名称判断", "as its name shows"),
        unless=("title",),
    ),
    replace(ORGANISATION, also=(*ORGANISATION.also, *VILLAGE_HEADINGS)),
    _column("address", "详细地址", "地点", "阵地地址", "所在地址"),
    Column(
        "since",
        "建成日期",
        "Opened on",
        *_START_HELP,
        parse=parse_last_period,
        same_for_all=True,
        example="2016-03-08",
        default=("从导入当天起计入现有数", "counted from the day of the import"),
        looks_like=re.compile(DATE_OR_SPAN).fullmatch,
        also=(
            "建成时间",
            "成立时间",
            "成立日期",
            "挂牌时间",
            "挂牌日期",
            "建成年份",
            "建成年月",
            "成立年份",
        ),
    ),
    _column("rooms"),
    _column("hours"),
    _column("keeper_id", parse=text_up_to(200)),
    Column(
        "keeper_since",
        "负责人接任日期",
        "In charge since",
        "可只填年份。",
        "A year is enough.",
        parse=parse_last_period,
    ),
    _column("point", "坐标"),
    _column("map", same_for_all=True),
    _column("radius", "签到范围", "签到半径", parse=_parse_radius),
    _column("level", choices=_LEVELS),
    Column(
        "model_since",
        "示范认定日期",
        "Model venue since",
        *_START_HELP,
        parse=parse_last_period,
        default=("导入当天", "the day of the import"),
        default_with=("level",),
    ),
    _column("until", parse=parse_last_period),
    *(_column(name, parse=parse_yes_no) for name in STANDARD),
)
AREA_COLUMN = Column(
    "area", "面积（记入场地）", "Area (added to the premises)", "", "", listed=False, repeats=True
)


def _check_custom_value(value: object) -> None:
    is_text = isinstance(value, str) and len(value) <= _MAX_CUSTOM_LENGTH
    if not (is_text or (isinstance(value, int | float) and abs(value) <= _MAX_CUSTOM_NUMBER)):
        raise ValidationError("Not a custom field's value.")


_CUSTOM = fields.Dict(
    keys=fields.String(validate=validate.Regexp(r"[^\0]{1,40}\Z")),
    values=fields.Raw(validate=_check_custom_value),
)
CUSTOM_COLUMN = Column(
    CUSTOM_VALUES,
    "迁出时的自定义字段",
    "Custom fields at Move out",
    parse=json_as(_CUSTOM),
    listed=False,
)
