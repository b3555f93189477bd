"""The register of committee members and delegates, with the number of their duties."""

from collections import Counter

from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.shared_texts import hide_workplaces
from services.registers.records.committee import domain
from services.registers.records.committee.cases.records import TERMS
from services.registers.records.committee.cases.rosters import (
    count_serving,
    list_duties,
    list_serving,
)
from services.registers.records.committee.views import village_names
from services.registers.reporting.logbooks.cases.definition import MAX_ROWS, UNIT, Register, Row
from services.registers.reporting.logbooks.domain import Column
from shared.cases import SYSTEM, CaseRepository
from shared.pages import t


def _rows(scope: FigureScope) -> list[Row]:
    """Return those who held office or have duties in the period, without private details."""
    context = scope.context
    period = scope.period
    units = {organisation["_id"]: organisation["name"] for organisation in scope.members}
    duties = list_duties("organisation_id", units, period, SYSTEM, context)
    counts = Counter((duty["member_id"], duty["kind"]) for duty in duties)
    members = list_serving(units, period, (key for key, _ in counts), MAX_ROWS, context)
    # Reversed, because the register's page expects the newest row first and reverses the list.
    members.sort(key=lambda row: (row["organisation_path"], domain.roster_order(row)), reverse=True)
    term_ids = sorted({member["term_id"] for member in members})
    terms = CaseRepository(TERMS, context).find_by_ids(term_ids, by=SYSTEM)
    ordinals = {term["_id"]: term["ordinal"] for term in terms}
    villages = village_names(members, context)
    return [
        {
            "name": member["title"],
            "organisation": units[member["organisation_id"]],
            "term": t(*label),
            # The English heading already says "Term".
            "term_on_page": t(label[0], str(ordinals[member["term_id"]])),
            "post": t(*domain.seat_label(member)),
            "workplace": member["workplace"],
            "day": member["since"],
            "until": member["until"] if (member["until"] or "9999") <= period.last else "",
            "villages": t("、", ", ").join(villages[member["_id"]]),
            **{kind: counts[member["_id"], kind] for kind in domain.DUTY_KINDS},
        }
        for member in hide_workplaces(members, context)
        for label in [domain.term_label(ordinals[member["term_id"]])]
    ]


def _count(scope: FigureScope) -> int:
    return count_serving((row["_id"] for row in scope.members), scope.period, scope.context)


COMMITTEE = Register(
    ("执委代表台账", "Committee members and delegates"),
    (
        Column("name", "姓名", "Name"),
        UNIT,
        Column("term", "届次", "Term"),
        Column("post", "妇联职务", "Post", synonyms=("职务",)),
        Column(
            "workplace",
            "工作单位及职务",
            "Workplace",
            synonyms=("工作单位",),
            exported="Workplace and job",
        ),
        Column("day", "任职日期", "From", exported="In office from"),
        Column("until", "离任日期", "Until", exported="Out of office from"),
        Column(
            "villages",
            "联系村（社区）",
            "Villages",
            synonyms=("联系村",),
            exported="Contact villages",
        ),
        *(Column(kind, zh, en) for kind, (zh, en) in domain.DUTY_KINDS.items()),
    ),
    _rows,
    summed=tuple(domain.DUTY_KINDS),
    count_records=_count,
)
