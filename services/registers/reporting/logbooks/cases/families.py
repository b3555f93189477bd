"""Registers of families, children, pairings, visits and gifts.

Names are masked and details left out until a local coordinator gives a reason, which is logged on
each record. Higher levels get only record numbers, organisations and dates.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import islice
from operator import itemgetter

from services.registers.casework.families.cases.families import FAMILIES, PAIRINGS
from services.registers.casework.families.cases.gifts import GIFTS
from services.registers.casework.families.cases.visits import VISITS
from services.registers.casework.families.domain import children_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.logbooks.cases.definition import MAX_ROWS, UNIT, Register, Row
from services.registers.reporting.logbooks.domain import Column
from services.registers.reporting.logbooks.store import (
    dated_within,
    entered_afterwards,
    families_during,
    in_organisations,
    meetings_until,
    not_handed_over,
    pairings_during,
    with_children,
    with_ids,
)
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseType, CaseView, Record, Sensitivity
from shared.cases.context import Filter
from shared.cases.display import format_state, format_value
from shared.cases.names import Names, PageNames
from shared.cases.views import mask_text
from shared.fields import Words

_OTHER_COLUMNS = {
    column.name: column
    for column in (
        UNIT,
        Column("record", "记录编号", "Record number", synonyms=("档案编号",)),
        Column("family", "关爱对象", "Family", synonyms=("姓名", "走访对象", "结对对象")),
        Column("family_address", "住址", "Address", synonyms=("家庭住址", "地址")),
        Column("team", "服务队", "Team"),
        Column("state", "状态", "Status"),
        Column("signature", "领取人签字", "Recipient's signature", synonyms=("签字", "签名")),
    )
}


def _each_child(family: CaseView, scope: FigureScope) -> Sequence[Record]:
    """Return a record for each child. A masked family gives at most the children's names."""
    if "birth_date" in family:  # unmasked
        children = children_of(family, date.fromisoformat(scope.period.last))
        return [{**family, **child} for child in children]
    names = family.get("children") or [""] * family["child_count"]
    return [{**family, "name": name, "identity_number": ""} for name in names]


@dataclass(frozen=True)
class _Source:
    """The cases of a register. ``expand`` turns one case into its rows."""

    case_type: CaseType
    filters: Callable[[FigureScope], Sequence[Filter]]
    """Disjoint alternatives. One "$or" would hide the cases from those who only see metadata."""
    expand: Callable[[CaseView, FigureScope], Sequence[Record]] = lambda case, _: [case]
    visit_link: str = ""
    """The field by which visits name these cases, if they are families or pairings."""

    def register(self, title: Words, *names: str, has_period: bool = True) -> Register:
        fields = {field.name: field for field in self.case_type.fields}
        columns = tuple(_OTHER_COLUMNS.get(name) or _column(fields[name]) for name in names)
        summed = ("cash", "goods_value")
        return Register(
            title, columns, self.rows, summed=summed, unmasked_rows=self.rows, has_period=has_period
        )

    def rows(self, scope: FigureScope, reason: str = "") -> list[Row]:
        """Build the rows. A ``reason`` unmasks them, and is logged on each case that is read."""
        own = in_organisations(row["_id"] for row in scope.members)
        first_day = scope.period.first
        cases = list[CaseView]()
        for where in self.filters(scope):
            cases += _read(self.case_type, {**own, **where}, scope, reason)
        cases = sorted(cases, key=itemgetter("at"), reverse=True)[:MAX_ROWS]
        is_cut = len(cases) == MAX_ROWS
        if self.visit_link:
            # One that has been reopened since may have been closed throughout the period.
            cases = [case for case in cases if (case.get("closed_on") or "9999") >= first_day]
            _turn_back_meetings(cases, self.visit_link, scope)
        linked = with_ids(_ids(cases, "family_id"))
        families = {family["_id"]: family for family in _read(FAMILIES, linked, scope, reason)}
        teams = scope.context.store.replicas.teams(_ids(cases, "team_id"))
        names = Names(self.case_type, cases, scope.context)
        page_names = PageNames(self.case_type, cases, scope.context)
        rows = list[Row]()
        for case in cases:
            family: Record = families.get(case.get("family_id")) or {}
            name = family.get("name", "")
            common = {
                "day": case["at"].astimezone(scope.context.zone).date().isoformat(),
                "record": case["number"],
                "organisation": names.organisation(case["organisation_id"]),
                "family": name if reason else mask_text(name),
                "family_address": family.get("address", ""),
                "team": teams.get(case.get("team_id", ""), {}).get("name", ""),
                "state": format_state(self.case_type, case),
                "signature": "",
                "is_cut": is_cut,
            }
            for record in self.expand(case, scope):
                cells = dict(self._cells(record, names, masked=not reason))
                # Paper and files add each volunteer's number; a screen does so only for namesakes.
                screen_texts = {
                    cells[column]: text
                    for column, text in self._cells(record, page_names, masked=not reason)
                    if text != cells[column]
                }
                rows.append({**common, **cells, "screen_texts": screen_texts})
        return rows

    def _cells(self, record: Record, names: Names, *, masked: bool) -> Iterator[tuple[str, object]]:
        for field in self.case_type.fields:
            value = record.get(field.name)
            sensitivity = field.confidential_sensitivity
            if not value:
                yield field.name, ""
            elif masked and sensitivity >= Sensitivity.ENCRYPTED and not field.choices:
                # A MASKED field's value has been masked already. Other encrypted text is masked
                # here.
                is_mask = sensitivity is Sensitivity.MASKED
                yield field.name, value if is_mask else mask_text(format_value(field, value, names))
            elif field.kind in ("money", "date", "number"):
                yield field.name, value / 100 if field.kind == "money" else value
            else:
                yield field.name, format_value(field, value, names)


def _read(case_type: CaseType, where: Filter, scope: FigureScope, reason: str) -> list[CaseView]:
    cases = CaseRepository(case_type, scope.context).as_on(scope.period.last)
    if reason:
        return list(islice(cases.export(where, reason, by=scope.by), MAX_ROWS))
    return cases.find(where, by=scope.by, limit=MAX_ROWS)


def _turn_back_meetings(cases: Sequence[CaseView], visit_link: str, scope: FigureScope) -> None:
    """Give families or pairings their latest meeting as at the period's end."""
    day = scope.period.last
    seen_since = {case["_id"]: case for case in cases if (case.get("last_seen") or "") > day}
    for case in seen_since.values():
        earlier = case.get("seen_before") or ""
        case["last_seen"] = earlier if earlier <= day else ""
    if seen_since:
        where = meetings_until(visit_link, seen_since, day)
        for visit in CaseRepository(VISITS, scope.context).iterate(where, by=SYSTEM):
            case = seen_since[visit[visit_link]]
            case["last_seen"] = max(case["last_seen"], visit["day"])


def _ids(cases: Iterable[CaseView], field: str) -> list[str]:
    return [*{case[field] for case in cases if case.get(field)}]


def _column(field: CaseField) -> Column:
    zh, en = field.words
    if field.kind == "money":
        return Column(field.name, f"{zh}（元）", f"{en} (yuan)", synonyms=(zh,))
    return Column(field.name, zh, en)


def _families(scope: FigureScope) -> Sequence[Filter]:
    """Match the period's families, also one that was entered later with its earlier support."""
    zone = scope.context.zone
    own = in_organisations(row["_id"] for row in scope.members)
    supported_ids = set[str]()
    if scope.period.last < scope.context.today.isoformat():
        for case_type, field in ((VISITS, "day"), (GIFTS, "day"), (PAIRINGS, "started_on")):
            where = own | entered_afterwards(field, scope.period, zone)
            cases = CaseRepository(case_type, scope.context).iterate(where, by=SYSTEM)
            supported_ids.update(_ids(cases, "family_id"))
    return families_during(scope.period, zone, sorted(supported_ids))


def _families_with_children(scope: FigureScope) -> Sequence[Filter]:
    """Match the families that had a child at the period's end, whatever they have today."""
    if scope.period.last >= scope.context.today.isoformat():
        return [{**where, **with_children()} for where in _families(scope)]
    own = in_organisations(row["_id"] for row in scope.members)
    cases = CaseRepository(FAMILIES, scope.context).as_on(scope.period.last)
    families = (
        row for where in _families(scope) for row in cases.iterate(own | {**where}, by=SYSTEM)
    )
    return [with_ids(family["_id"] for family in families if family["child_count"])]


def _pairings(scope: FigureScope) -> Sequence[Filter]:
    return pairings_during(scope.period, scope.context.zone)


def _dated(scope: FigureScope) -> Sequence[Filter]:
    return [dated_within(scope.period)]


def _to_hand_over(scope: FigureScope) -> Sequence[Filter]:
    """Match the planned gifts of open families, since no other can be handed over."""
    where = in_organisations(row["_id"] for row in scope.members) | not_handed_over()
    gifts = [*CaseRepository(GIFTS, scope.context).iterate(where, by=SYSTEM)]
    linked = with_ids(_ids(gifts, "family_id"))
    families = CaseRepository(FAMILIES, scope.context).iterate(linked, by=SYSTEM)
    open_ids = {family["_id"] for family in families if family["status"] == "open"}
    return [with_ids(gift["_id"] for gift in gifts if gift.get("family_id") in open_ids)]


_GIFT_COLUMNS = ("kind", "occasion", "cash", "goods", "quantity", "goods_value")
CARE_REGISTERS = {
    "families": _Source(FAMILIES, _families, visit_link="family_id").register(
        ("困难妇女和家庭台账", "Families in need"),
        *("record", "organisation", "name", "types", "phone", "address", "needs", "aid"),
        *("last_seen", "state"),
    ),
    "children": _Source(FAMILIES, _families_with_children, _each_child).register(
        ("留守和困境儿童台账", "Children in need"),
        *("organisation", "name", "sex", "ethnicity", "birth_date", "identity_number"),
        *("registered_address", "address", "health", "schooling", "parents", "guardian"),
        *("assessment", "aid", "types"),
    ),
    "pairings": _Source(PAIRINGS, _pairings, visit_link="pairing_id").register(
        ("结对台账", "Pairings"),
        *("record", "organisation", "family", "village_id", "volunteer_id", "team", "visitors"),
        *("every_days", "last_seen", "state"),
    ),
    "visits": _Source(VISITS, _dated).register(
        ("走访记录", "Visits"),
        *("day", "organisation", "family", "volunteer_id", "outcome", "worries", "note", "record"),
    ),
    "gifts": _Source(GIFTS, _dated).register(
        ("慰问台账", "Gifts and grants"),
        *("day", "organisation", "recipient", "family_address", *_GIFT_COLUMNS, "signature"),
    ),
    "distribution": _Source(GIFTS, _to_hand_over).register(
        ("慰问发放表", "Distribution sheet"),
        *("recipient", "family_address", *_GIFT_COLUMNS, "signature", "day"),
        has_period=False,
    ),
}
