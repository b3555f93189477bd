"""Describe the activities that a work report names as examples.

Activities at a shelter are left out, because their title, host, co-hosts or summary could each tell
where the shelter is.
"""

from collections.abc import Mapping

from services.registers.core.figures.domain.figures import TRAINING
from services.registers.core.figures.domain.rows import day_of, organisation_id_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.work_reports.domain.material import Highlight
from services.registers.reporting.work_reports.store import ActivityTotals
from shared.contracts.activity_fields import is_withheld
from shared.people.shared_names import may_be_named
from shared.people.shared_text import Censor
from shared.storage.mongo import Document


def load_highlights(
    chosen: Mapping[str, list[ActivityTotals]],
    activities: Mapping[str, Document],
    scope: FigureScope,
) -> dict[str, list[Highlight]]:
    """Describe each paragraph's ``chosen`` activities. ``activities`` has their records by id."""
    details = _Details(chosen, activities, scope)
    return {
        paragraph: [*map(details.describe, filter(details.can_name, rows))]
        for paragraph, rows in chosen.items()
    }


def _build_censor(activity_ids: list[str], scope: FigureScope) -> Censor:
    """Hide the volunteers who may be minors, as the bulletins of these activities do.

    The report's own filter does the rest. It cannot know who took part.
    """
    store = scope.context.store
    today = scope.context.today
    volunteer_ids = store.items.volunteer_ids(activity_ids)
    people = store.replicas.people(volunteer_ids).values() if volunteer_ids else ()
    adults = {person["name"] for person in people if may_be_named(person, frozenset(), today)}
    return Censor({person["name"] for person in people} - adults, adults)


class _Details:
    """The hosts and venues of the chosen activities, each loaded in one query."""

    def __init__(
        self,
        chosen: Mapping[str, list[ActivityTotals]],
        activities: Mapping[str, Document],
        scope: FigureScope,
    ) -> None:
        store = scope.context.store
        self._activities = activities
        host_ids = {organisation_id_of(row["path"]) for rows in chosen.values() for row in rows}
        hosts = store.replicas.organisations(host_ids)
        self._host_names = {key: host["name"] for key, host in hosts.items()}
        self._host_names.pop(scope.organisation["_id"], None)
        self._zone = scope.context.zone
        # ``belongings`` are all the ids that an activity is linked to. Only venues will match.
        linked_ids = {key for activity in activities.values() for key in activity["belongings"]}
        self._venues = store.items.venues(linked_ids)
        quoted_ids = [
            row["_id"]
            for rows in chosen.values()
            for row in rows
            if activities.get(row["_id"], {}).get("summary_excerpt")
        ]
        self._censor = _build_censor(quoted_ids, scope)

    def can_name(self, row: ActivityTotals) -> bool:
        records = (self._activities.get(row["_id"]), *map(self._venues.get, row["ids"]))
        return row["_id"] in self._activities and not any(map(is_withheld, records))

    def describe(self, row: ActivityTotals) -> Highlight:
        activity = self._activities[row["_id"]]
        venue = next((self._venues[key]["title"] for key in row["ids"] if key in self._venues), "")
        first = row["first"]
        if not row["sessions"]:  # a course's row has only the day of its last lesson
            began = day_of(min(shift["start"] for shift in activity["shifts"]), self._zone)
            first = began if began[:4] == first[:4] else first
        return Highlight(
            id=row["_id"],
            title=activity["title"],
            host=self._host_names.get(organisation_id_of(row["path"]), ""),
            co_hosts=activity.get("co_hosts", ()),
            location=venue or activity.get("address", ""),
            first_month=int(first[5:7] or 0),
            last_month=int(row["last"][5:7] or 0),
            is_course=not row["sessions"] or TRAINING in row["ids"],
            nature=activity["nature"],
            excerpt=self._censor.hide_names(activity.get("summary_excerpt", "")),
            sessions=row["sessions"],
        )
