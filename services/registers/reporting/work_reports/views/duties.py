"""Load the standing duties that a work report names, and each one's days, people and hours.

A duty at a shelter is left out, because its title or its hours could tell where the shelter is. It
still counts in the totals of all duties.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, tzinfo

from services.registers.core.figures.domain.figures import DUTY_DAYS, Figure
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.views.figures import FigureScope, figure_api_url
from services.registers.reporting.work_reports.domain.duties import (
    DutyDay,
    ReportDuty,
    describe_schedule,
)
from services.registers.reporting.work_reports.domain.material import LABELS, Fact, source_of
from services.registers.reporting.work_reports.domain.pieces import Number
from shared.contracts.activity_fields import is_withheld
from shared.storage.mongo import Document

MAX_DUTIES = 8
_DAYS = Figure(filters={"what": "session", "only": DUTY_DAYS})
_MEASURES = {
    "days": (_DAYS, "天"),
    "people": (Figure("different:who", {"what": "presence"}), "人"),
    "hours": (Figure("sum:minutes", {"what": "presence"}), "小时"),
}


def load_duties(scope: FigureScope, quoted_ids: Iterable[str] = ()) -> list[ReportDuty]:
    """List the duties that edited text quotes, then the office's own, then the largest others."""
    if not scope.sums.has_duties:
        return []
    store = scope.context.store
    own_path = scope.organisation["path"]
    rows = store.lines.sums.duties(scope.sums.row_filter(_DAYS), quoted_ids, own_path, MAX_DUTIES)
    activities = store.activities.get_many(key for row in rows for key in row.activity_ids)
    venues = store.items.venues({key for day in activities.values() for key in day["belongings"]})
    shelter_ids = {key for key, venue in venues.items() if is_withheld(venue)}
    hosts = store.replicas.organisations({organisation_id_of(row.path) for row in rows})
    duties = []
    for row in rows:
        held = [activities[key] for key in row.activity_ids]
        if any(is_withheld(day) or shelter_ids.intersection(day["belongings"]) for day in held):
            continue
        titles = {_times_of(day, scope.context.zone): day["title"] for day in held}
        days = sorted(titles)
        host = hosts.get(organisation_id_of(row.path), {}).get("name", "")
        duties.append(
            ReportDuty(
                id=row.duty_id,
                title=titles[days[-1]],  # the latest, if it was renamed
                organisation="" if row.path == own_path else host,
                links=row.links,
                first_month=days[0].start.month,
                last_month=days[-1].start.month,
                when=describe_schedule(days),
            )
        )
    return duties


def duty_facts(duties: Sequence[ReportDuty], scope: FigureScope) -> dict[str, Fact]:
    """Return each duty's figures, named "<duty id>.days", ".people" and ".hours"."""
    figures = {
        (duty.id, name): Figure(figure.aggregate, {**figure.filters, "ids": duty.id})
        for duty in duties
        for name, (figure, _) in _MEASURES.items()
    }
    values = scope.compute_many(figures)
    facts = {}
    for duty in duties:
        subject = f"{duty.organisation}“{duty.title}”"
        for name, (_, unit) in _MEASURES.items():
            figure = figures[duty.id, name]
            facts[f"{duty.id}.{name}"] = Fact(
                number=Number(values[duty.id, name], unit),
                subject=(subject, subject),
                label=LABELS[f"duty_{name}"],
                source=source_of(figure),
                lines=figure_api_url(figure, scope),
            )
    return facts


def _times_of(activity: Document, zone: tzinfo) -> DutyDay:
    start = min(shift["start"] for shift in activity["shifts"])
    end = max(shift["end"] for shift in activity["shifts"])
    return DutyDay(*(datetime.fromisoformat(instant).astimezone(zone) for instant in (start, end)))
