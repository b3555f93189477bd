"""The figures that the registers keep anyway, as measures of a plan's targets.

A target of 800 hours needs nothing entered or linked: it reads the hours of the whole organisation,
as the work report does. An item stores such a target in ``indicator_targets``, so the keys must not
change.
"""

from services.registers.core.figures.domain.figures import DUTIES, DUTY_DAYS, VILLAGES, Figure
from services.registers.core.figures.domain.indicators import Indicator, IndicatorKind
from services.registers.core.figures.domain.venue_types import PRESETS
from services.registers.planning.plans.domain.rates import RATE_FIGURES

VENUE_TYPES = {key: venue for key, venue in PRESETS.items() if not venue.is_shelter}
MODEL_VENUE_TYPES = ("women", "children", "school", "station")
MODEL_LEVELS = {"county": "县级", "city": "市级", "province": "省级"}
TEAM_VILLAGES = "team_villages"
_PEOPLE = "different:who"

# Each row has the key, the Chinese and English name, the unit and the figure.
_Row = tuple[str, str, str, str, Figure]


def _during(what: str, aggregate: str = "rows", **filters: str) -> Figure:
    return Figure(aggregate, {"what": what, **filters})


def _at_end(what: str, aggregate: str = "rows", **filters: str) -> Figure:
    return Figure(aggregate, {"what": what, **filters}, "standing")


def _venue_rows() -> list[_Row]:
    rows: list[_Row] = []
    for key, venue in VENUE_TYPES.items():
        zh = venue.zh
        en = f"{venue.en.lower()}s"
        unit = "所" if key == "school" else "个"
        rows.append((f"venues_{key}", zh, en, unit, _at_end("place", kind=key)))
        founded = _during("place", kind=key)
        rows.append((f"new_venues_{key}", f"新建{zh}", f"new {en}", unit, founded))
        if key in MODEL_VENUE_TYPES:
            models = _during("place", kind=f"{key}_model")
            rows.append((f"new_models_{key}", f"新增示范{zh}", f"new model {en}", unit, models))
            rows += [
                (
                    f"new_models_{key}_{level}",
                    f"新增{name}示范{zh}",
                    f"new model {en} ({level} level)",
                    unit,
                    _during("place", kind=f"{key}_model", level=level),
                )
                for level, name in MODEL_LEVELS.items()
            ]
    return rows


_ROWS: list[_Row] = [
    ("hours", "志愿服务时长", "time volunteered", "小时", _during("presence", "sum:minutes")),
    ("duty_days", "值班天数", "days on duty", "天", _during("session", only=DUTY_DAYS)),
    (
        "duty_hours",
        "值班时长",
        "time on duty",
        "小时",
        _during("presence", "sum:minutes", ids=DUTIES),
    ),
    ("new_volunteers", "新增志愿者", "new volunteers", "人", _during("volunteer")),
    ("stars", "新获星级志愿者", "volunteers who earned a star", "人", _during("star", _PEOPLE)),
    ("honours", "受表彰志愿者", "volunteers honoured", "人", _during("honour", _PEOPLE)),
    (
        "awards_person",
        "评选先进个人",
        "awards to individuals",
        "人",
        _during("award", kind="person"),
    ),
    ("awards_family", "评选先进家庭", "awards to families", "户", _during("award", kind="family")),
    ("awards_group", "评选先进集体", "awards to groups", "个", _during("award", kind="group")),
    ("teams", "志愿服务队", "volunteer teams", "支", _at_end("team")),
    ("new_teams", "新成立服务队", "new volunteer teams", "支", _during("team")),
    (
        TEAM_VILLAGES,
        "建有服务队的村（社区）",
        "villages with a team",
        "个",
        _at_end("team", VILLAGES),
    ),
    ("households", "走访困难家庭", "families visited", "户", _during("visit", _PEOPLE)),
    ("home_visits", "入户走访", "home visits", "次", _during("visit")),
    ("pairings", "结对帮扶", "active pairings", "对", _at_end("pairing")),
    ("new_pairings", "新增结对", "new pairings", "对", _during("pairing")),
    ("paired_households", "结对帮扶家庭", "families paired", "户", _at_end("pairing", _PEOPLE)),
    *_venue_rows(),
]


def _kind_of(figure: Figure) -> IndicatorKind:
    return "stock" if figure.timing == "standing" else "amount"


RECORDED_MEASURES = {
    key: Indicator(key, zh, en, unit, _kind_of(figure)) for key, zh, en, unit, figure in _ROWS
}
MEASURE_FIGURES = {key: figure for key, *_, figure in _ROWS} | RATE_FIGURES
"""The figures of the measures that are computed and never entered, including the rates."""
