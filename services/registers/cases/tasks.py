"""Items of a year's plan 工作项: what an organisation means to do, by when, and how much."""

from services.registers.cases.telling import ALIKE, HOME, OWN, dropping, reopening, tell
from services.registers.context import Context
from services.registers.domain.plan import TARGETS, must_follow
from services.registers.views.figures import page_of
from services.registers.views.plan import progress_below, progress_of
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.shown import Fact
from shared.pages import t
from shared.web import current


def _settle(case: Case) -> None:
    """Raises MonthsTurned."""
    record = case.record
    must_follow(record["first_month"], record["last_month"])
    record["owner_id"] = record["owner_id"] or record["by"]
    tell(case, TASKS, year=record["year"])


def _more(record: Record, context: Context) -> list[Fact]:
    """How far it is, and where one goes from here."""
    by, key = current(), record["_id"]
    found = [
        Fact(
            t(one.zh, one.en[:1].upper() + one.en[1:]), f"{got.reached} / {got.wanted}",
            page_of(got.lines) if by.reaches("coordinator", record["organisation_path"]) else "",
        )
        for got in progress_of(dict(record), by=by, context=context)
        for one in [TARGETS[got.name]]
    ]  # fmt: skip
    plan = f"/desk/plan/{record['year']}?organisation_id={record['organisation_id']}"
    found.append(Fact(t("计划", "Plan"), str(record["year"]), plan))
    found += _below(record, context)
    if by.reaches("coordinator", record["organisation_path"]) and record["status"] == "open":
        hand = f"/desk/plan/items/{key}/hand-down"
        found.append(Fact(t("下级单位", "Below"), t("下达给下级", "Hand it down"), hand))
    return found


def _below(record: Record, context: Context) -> list[Fact]:
    """How far those are who got it handed down."""
    handed = progress_below(dict(record), by=current(), context=context)
    units = context.store.copies.organisations({one["organisation_id"] for one, _ in handed})
    return [
        Fact(
            units[item["organisation_id"]]["name"],
            t("，", ", ").join(
                t(
                    f"{TARGETS[one.name].zh} {one.reached} / {one.wanted}",
                    f"{TARGETS[one.name].en}: {one.reached} / {one.wanted}",
                )
                for one in progress
            ),
            f"/desk/tasks/{item['_id']}",
        )
        for item, progress in handed
    ]


TASKS = Kind(
    "task",
    ("工作计划", "Items of the plan"),
    "tasks",
    fields=(
        Field(name="title", zh="工作任务", en="what is to be done", least=1, most=100),
        Field(name="chapter", zh="板块", en="chapter", needed=False, most=50),
        HOME,
        Field(name="year", zh="年度", en="year", unit="年", kind="number", least=2000, most=2100),
        Field(
            name="first_month", zh="开始月份", en="first month", kind="number", least=1, most=12,
            unit="月|月份",
        ),
        Field(
            name="last_month", zh="完成月份", en="last month", kind="number", least=1, most=12,
            unit="月|月份",
        ),
        *(
            Field(
                name=name, zh=f"目标：{one.zh}（{one.unit}）", en=f"target: {one.en}",
                kind="number", least=1, most=10_000_000, needed=False, blank=None,
            )
            for name, one in TARGETS.items()
        ),
        Field(
            name="unit", zh="责任单位", en="who does it", needed=False, most=100,
            hint=("不填即所属组织。", "Left empty: the organisation."),
        ),
        Field(
            name="owner_id", zh="负责人", en="person in charge", kind="person", needed=False,
            blank=None, filled=True, hint=("不填即登记人。", "Left empty: who records it."),
        ),
        Field(
            name="weight", zh="考核分值", en="weight in the assessment", kind="number", unit="分",
            least=0, most=100, needed=False, blank=None,
        ),
    ),
    states={
        "open": ("进行中", "Under way"),
        "done": ("已完成", "Done"),
        "void": ("已取消", "Dropped"),
    },
    steps=(Step("finish", "完成", "It is done", to="done", **OWN), dropping(), reopening()),
    then=_settle,
    more=_more,
    **ALIKE,
)  # fmt: skip
