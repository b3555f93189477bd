"""A work report as it is handed in, with its annexes and breakdowns by month and organisation.

Each row has a ``name``, this period's totals (``now``) and the previous year's (``before``).

Rows are in calendar or tree order and are deliberately not ranked.

``report.record["sent"]`` is the snapshot stored on submission, or None. ``scope.sums.held`` sums
the sessions that have ended into groups: ``_id`` has the month ("2026-05") or organisation,
``rows`` counts the sessions, and ``people`` those reached. A ``Series`` holds a year's totals of
volunteer service, of which ``Slots`` select a period. There, "people" counts attendances.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import TypedDict, cast

from services.registers.core.figures.domain.figures import ACTIVITIES, DUTY_DAYS, round_to_hours
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.domain.series import slots_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.planning.monitoring.domain import MonitoringRow
from services.registers.planning.monitoring.views import monitored_in, monitoring_rows
from services.registers.reporting.work_reports.domain.errors import NoSuchReportPhoto
from services.registers.reporting.work_reports.domain.outline import (
    ANNEXES,
    OPENING,
    Paper,
    Section,
    included,
)
from services.registers.reporting.work_reports.views.report import SHARED_TEXTS, Report
from shared.cases.attachments import CaseFiles, StoredFile
from shared.json_types import JsonDict
from shared.office.overview.series import Series, Slots, month_slots

COLUMNS = {
    "activities": ("开展活动", "Activities"),
    "reached": ("服务群众人次", "People reached"),
    "courses": ("培训期数", "Courses"),
    "duty_days": ("值班天数", "Duty days"),
    "sessions": ("场次", "Sessions"),
    "guests": ("服务群众人次", "People reached"),
    "presences": ("志愿服务人次", "Attendances"),
    "hours": ("服务小时", "Hours"),
}
COMBINED_MEASURES = ("sessions", "guests", "presences", "hours")
"""The measures of a snapshot without "activities". The first two include duties and classes."""
_HELD_MEASURES = (
    # The row type, its filter ``only``, and the measures that each of its sums gives.
    ("session", ACTIVITIES, {"activities": "rows", "reached": "people"}),
    ("course", "", {"courses": "rows"}),
    ("session", DUTY_DAYS, {"duty_days": "rows"}),
    ("session", "", {"sessions": "rows", "guests": "people"}),
)
_TYPED_LINES = ("title", "addressee", "signature")
_MONITORING_TEXTS = ("title", "area", "department", "source")
_SERVICE_COUNTS = ("people", "minutes")


class Photo(TypedDict):
    photo_id: str
    caption: str
    file: StoredFile


def paper_of(report: Report, language: str) -> Paper:
    """Return the live draft, or a submitted report's snapshot, without protected names."""
    paper = _load_paper(report, language)
    # The default title, addressee and signature are the names of organisations, which stay.
    typed = [name for name in _TYPED_LINES if report.record["layout"].get(name)]
    lines = {name: text for name, text in paper.items() if name in typed}
    parts = {**lines, "sections": paper["sections"]}
    return cast(Paper, {**paper, **report.cleaner.clean(parts, (*SHARED_TEXTS, *_TYPED_LINES))})


def _load_paper(report: Report, language: str) -> Paper:
    sent = report.record["sent"]
    context = report.context
    if not sent:
        sections = included(report.live_sections(language))
        return _build(report, language, sections, context.today.isoformat())
    if "paper" in sent:
        paper: Paper = sent["paper"][language]
    else:  # the snapshot has only sentences
        rows = [{**row, "marker": "", "records": []} for row in sent["sentences"][language]]
        body = Section(name=OPENING, title="", heading="", left=False, paragraphs=rows)
        paper = _build(report, language, [body], f"{sent['at'].astimezone(context.zone):%Y-%m-%d}")
    return {
        **paper,
        "sections": [
            {
                **section,
                "paragraphs": report.read_submitted(section["paragraphs"], language),
            }
            for section in paper["sections"]
        ],
    }


def annexes_of(report: Report) -> list[str]:
    """List the chosen annexes in their fixed order. Until the author chooses, all are included."""
    return [name for name in ANNEXES if name in report.record["layout"].get("annexes", ANNEXES)]


def monitoring_of(report: Report) -> list[MonitoringRow]:
    """Return the annexed results up to the end of the report's period, or as submitted.

    These are the results of the development plans for women and children (两规).
    """
    if sent := report.record["sent"]:
        return report.cleaner.clean([*sent.get("monitoring", ())], _MONITORING_TEXTS)
    if "monitoring" not in annexes_of(report):
        return []
    home = report.organisation
    context = report.context
    records = monitored_in(home, report.year, context)
    rows = monitoring_rows(records, home, report.by, context, report.scope.period.last)
    return report.cleaner.clean(rows, _MONITORING_TEXTS)


def photos_of(report: Report) -> list[Photo]:
    """List the photos. Parent organisations see them only as an annex."""
    is_shown = report.is_own or "photos" in annexes_of(report)
    return report.cleaner.clean(report.record["photos"], ["caption"]) if is_shown else []


def photo_of(report: Report, photo_id: str) -> bytes:
    """Return a photo as a JPEG. Raises NoSuchReportPhoto."""
    for photo in photos_of(report):
        if photo["photo_id"] == photo_id:
            return CaseFiles(report.context).read(photo["file"]).content
    raise NoSuchReportPhoto


def _build(report: Report, language: str, sections: list[Section], day: str) -> Paper:
    """Add the title, addressee, signature and date. The default addressee is the parent."""
    typed = report.record["layout"]
    home = report.organisation
    parent_id = organisation_id_of(home["path"].removesuffix(f"{home['_id']}/"))
    parent = report.context.store.replicas.organisation(parent_id) if parent_id else None
    return Paper(
        title=typed.get("title") or title_of(report, language),
        addressee=(typed.get("addressee") or (parent["name"] if parent else "")).rstrip(":："),
        signature=typed.get("signature") or home["name"],
        date=typed.get("date") or day,
        sections=sections,
    )


def title_of(report: Report, language: str) -> str:
    """Return the report's title, like 文溪县妇女联合会2026年上半年工作总结."""
    name = report.organisation["name"]
    year = report.year
    if language == "en":
        half = {None: "", 1: "first half of ", 2: "second half of "}[report.half]
        return f"{name}: work report, {half}{year}"
    half = {None: "", 1: "上半年", 2: "下半年"}[report.half]
    return f"{name}{year}年{half}工作总结"


def by_month(report: Report) -> list[JsonDict]:
    """Return {name: "5", now, before} for each active month, with values keyed by COLUMNS.

    A submitted report returns its snapshot.
    """
    if (snapshot := _from_snapshot(report, "months")) is not None:
        return snapshot
    totals = _blank_rows()
    for when, scope in _scopes(report).items():
        for group, measure, amount in _held_amounts(scope):
            if name := group["month"][5:].lstrip("0"):  # an import may give only a year
                totals[name][when][measure] += amount
        for month in range(int(scope.period.first[5:7]), int(scope.period.last[5:7]) + 1):
            if service := _service_totals(scope.series, month_slots(month, month)):
                totals[str(month)][when] |= service
    return [{"name": name, **totals[name]} for name in sorted(totals, key=int)]


def by_organisation(report: Report) -> list[JsonDict]:
    """Return {name, now, before} for the organisation itself and for each child's subtree."""
    if (snapshot := _from_snapshot(report, "organisations")) is not None:
        return snapshot
    store = report.context.store
    totals = _blank_rows()
    names = dict[str, str]()
    root = report.organisation["_id"]
    for when, scope in _scopes(report).items():
        year = int(scope.period.first[:4])
        names |= (units := store.replicas.units_in_year(report.organisation["path"], year))
        paths = [row["path"] for row in store.replicas.organisations(units).values()]
        for group, measure, amount in _held_amounts(scope, paths):
            key = group["organisation_id"]
            totals[key][when][measure] += amount
            if key != root:
                # The root's sum covers its whole subtree. Subtract each child to leave its own.
                totals[root][when][measure] -= amount
        counts = store.series.of_units(year, root, units, names=_SERVICE_COUNTS)
        for key, series in counts.units.items():
            totals[key][when] |= _service_totals(series, slots_of(scope.period))
    blank = _blank_rows()[root]
    return [{"name": name, **totals[key]} for key, name in names.items() if totals[key] != blank]


def measures_of(rows: Sequence[JsonDict]) -> list[str]:
    """List the measures that a breakdown shows: courses and duty days only if it has any.

    A submitted report keeps the measures that it had.
    """
    if any("activities" not in row["now"] for row in rows):
        return [*COMBINED_MEASURES]
    optional = [
        measure
        for measure in ("courses", "duty_days")
        if any(row["now"][measure] or row["before"][measure] for row in rows)
    ]
    return ["activities", "reached", *optional, "presences", "hours"]


def _scopes(report: Report) -> dict[str, FigureScope]:
    return {"now": report.scope, "before": report.figures.previous_scope}


def build_breakdowns(report: Report) -> dict[str, list[JsonDict]]:
    """Return the annexed tables' rows, for the snapshot of a submitted report."""
    return {
        "months": by_month(report),
        "organisations": by_organisation(report),
        "targets": by_target(report),
    }


def by_target(report: Report) -> list[JsonDict]:
    """Return a row for each target of the plan.

    An item that the author left out of the report is left out here too. ``percent`` is None for a
    target that is itself a rate.
    """
    if report.record["sent"]:
        return _from_snapshot(report, "targets") or []
    left_out = {
        paragraph["name"]
        for section in report.live_sections("zh")
        for paragraph in section["paragraphs"]
        if section["left"] or paragraph["left"]
    }
    return [
        {
            "title": item.title,
            "measure": (progress.target.zh, progress.target.en),
            "unit": progress.target.unit,
            "wanted": progress.wanted,
            "reached": progress.reached,
            "percent": None if progress.is_percentage else progress.percent,
            "may_have_unlinked": progress.may_have_unlinked,
            "may_have_incomplete": progress.may_have_incomplete,
        }
        for item in report.figures.records.material.plan
        if item.id not in left_out
        for progress in item.targets
    ]


def _from_snapshot(report: Report, name: str) -> list[JsonDict] | None:
    """Return a stored breakdown, or None if the report was not submitted with one."""
    rows: list[JsonDict] | None = (report.record["sent"] or {}).get(name)
    return rows


def _blank_rows() -> dict[str, JsonDict]:
    return defaultdict(lambda: {"now": _zero_totals(), "before": _zero_totals()})


def _held_amounts(
    scope: FigureScope, paths: Sequence[str] = ()
) -> Iterator[tuple[JsonDict, str, int]]:
    """Yield the amounts to add up, each with its group's ``_id`` and its key in COLUMNS."""
    for row_type, only, measures in _HELD_MEASURES:
        for group in scope.sums.held(row_type, paths, only=only):
            for measure, field in measures.items():
                yield group["_id"], measure, group[field]


def _zero_totals() -> JsonDict:
    return {**dict.fromkeys(COLUMNS, 0), "hours": 0.0}


def _service_totals(series: Series, slots: Slots) -> JsonDict:
    """Return the attendances and hours, or nothing if nobody served."""
    people, minutes = (series.total(name, slots) for name in _SERVICE_COUNTS)
    return {"presences": people, "hours": round_to_hours(minutes)} if people or minutes else {}
