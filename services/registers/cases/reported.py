"""Figures somebody reports that no record here can tell, with the paper they come from."""

from typing import Any

from services.registers.cases.asked import asked_at
from services.registers.cases.counting import count
from services.registers.cases.telling import reopening
from services.registers.domain.lines.cases import of_reported
from services.registers.domain.reported import CLOSED, FACTS
from shared.auth import Identity
from shared.cases import Field, Kind, Step


def _readable(by: Identity) -> dict[str, Any]:
    """How many asked a village for help points at them: its own coordinators read that."""
    return {
        "$or": [
            {"fact": {"$nin": [*CLOSED]}},
            {"organisation_path": {"$in": by.paths("coordinator")}},
            {"by": by.volunteer_id},
        ]
    }


_WRONG = Step("take_back", "作废", "It is wrong", to="void", role="coordinator", never={})


REPORTED = Kind(
    "reported",
    ("填报的数字", "Reported figures"),
    "reported",
    fields=(
        Field(name="organisation_id", zh="单位", en="organisation", kind="organisation"),
        Field(
            name="fact", zh="是什么数字", en="what it is", kind="choice",
            choices={name: (f"{one.zh}（{one.unit}）", one.en) for name, one in FACTS.items()},
        ),
        Field(
            name="number", zh="数字", en="number", kind="number", least=1, most=10**12,
            unit="个|元",
        ),
        Field(
            name="day", zh="截止日期", en="last day it is about", kind="date",
            hint=("计入这一天所在的半年和全年。", "It counts in the year and half-year of it."),
        ),
        Field(
            name="paper", zh="依据", en="paper it comes from", least=2, most=200,
            hint=("例如：县卫健局2026年半年报表", "Such as: the health office's table of June"),
        ),
    ),
    states={"open": ("有效", "Counts"), "void": ("已作废", "Taken back")},
    steps=(_WRONG, reopening(since=("void",), role="coordinator")),
    then=lambda case: count(case, of_reported(case.record)),
    waits=False,
    form=asked_at,
    readable=_readable,
    about=(
        "系统里能数出来的不用填。这里只填别的单位的数字，或系统启用以前的数字。",
        "What the system counts is not asked for: only figures of others, or of before it began.",
    ),
)  # fmt: skip
