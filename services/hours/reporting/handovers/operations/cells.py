"""Work out what each column of a filled template holds. A missing content leaves its cell empty."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, tzinfo
from decimal import Decimal

from services.hours.reporting.handovers.domain.contents import (
    DATE_STYLES,
    IDENTITY_NUMBER,
    TOWN,
    VILLAGE,
    YEAR_HOURS,
)
from services.hours.reporting.handovers.domain.formats import apply_format
from services.hours.reporting.handovers.domain.rows import FileRow
from services.hours.reporting.handovers.domain.services import Service, count_activities
from services.hours.reporting.person_totals.domain.tree import Village, name_village
from services.hours.reporting.reports.domain import value_label
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.volunteer_background import word_background
from shared.language.places import place_name
from shared.language.stored_texts import localise_address
from shared.people.document_kinds import DOCUMENT_KINDS
from shared.people.shared_names import ANONYMOUS_NAME
from shared.replicas.records import OrganisationReplica
from shared.security.identity_tickets import IdentityNumber
from shared.spreadsheets.templates.values import Moment, Value, as_text
from shared.storage.mongo import Document
from shared.time.births import is_full_date

RowValues = dict[str, Value]
"""A row's values by their names in CONTENTS. Hours are exact until a column formats them."""


def find_town_name(path: str, organisations: Mapping[str, OrganisationReplica]) -> str:
    """Return the name of the town nearest to the end of a path, or "" if the path has none."""
    upwards = (organisations.get(key) for key in reversed(path.split("/")))
    return next((row["name"] for row in upwards if row and row.get("level") == "town"), "")


@dataclass(frozen=True)
class CellSource:
    """The records that rows are built from, by id, and the template's language and date style.

    ``people`` are those who may be named; of another organisation, they have only their name and
    volunteer number. ``numbers`` holds the ID documents to print, by volunteer id.
    """

    people: Mapping[str, Document]
    numbers: Mapping[str, IdentityNumber]
    activities: Mapping[str, Document]
    organisations: Mapping[str, OrganisationReplica]
    language: str
    date_style: str
    date_format: str  # of the column of dates, for a row that covers several days
    zone: tzinfo
    has_town_column: bool

    def describe(self, row: FileRow) -> RowValues:
        if row.is_others:
            name = "本月未服务的人员" if self.language == "zh" else "Others this year"
            return {"name": name, YEAR_HOURS: Decimal(row.year_minutes) / 60}
        return {
            **(self._describe_person(row.volunteer_id) if row.volunteer_id else {}),
            **(self._describe_services(row.services) if row.services else {}),
            **self._describe_village(row.village),
            "hours": Decimal(row.minutes) / 60,
            "minutes": row.minutes,
            "whole_hours": row.minutes // 60,
            "extra_minutes": row.minutes % 60,
            "times": row.times,
            YEAR_HOURS: Decimal(row.year_minutes) / 60,
            "people": row.people,
            "activities": count_activities(row.services),
        }

    def _describe_village(self, village: Village | None) -> dict[str, Value]:
        """Name a village, after its town in a county's file unless the town has its own column."""
        if village is None or not self.has_town_column:
            return {VILLAGE: name_village(village, self.language)}
        town = find_town_name(village.path, self.organisations)
        return {
            TOWN: place_name(town) if self.language == "zh" else town,
            VILLAGE: name_village(village._replace(names=village.names[-1:]), self.language),
        }

    def _describe_services(self, services: Sequence[Service]) -> dict[str, Value]:
        return {
            **self._describe_times(services),
            "activity": self._join(row["activity_title"] for row in services),
            "kind": self._join(row["activity_kind"] for row in services),
            "role": self._join(row["role"] for row in services),
            "place": self._join(self._venue(row["activity_id"]) for row in services),
            "host": self._join(self._organisation(row["organisation_id"]) for row in services),
        }

    def _describe_person(self, volunteer_id: str) -> dict[str, Value]:
        person = self.people.get(volunteer_id)
        if person is None:
            return {"name": ANONYMOUS_NAME if self.language == "zh" else "A volunteer"}
        born = person.get("birth_date") or ""
        cells: dict[str, Value] = {
            "name": person["name"],
            "number": person["number"],
            "sex": value_label(person.get("sex"), self.language),
            "birth_date": self._date(born) if is_full_date(born) else born,
            "phone": (person.get("phone") or "").removeprefix("+86"),
            "organisation": self._organisation(person.get("organisation_id", "")),
            **word_background(person.get("background", {}), self.language),
        }
        if document := self.numbers.get(volunteer_id):
            cells[IDENTITY_NUMBER] = document.number
            # The labels are a (Chinese, English) pair, so False selects the first.
            cells["identity_kind"] = DOCUMENT_KINDS[document.kind][self.language != "zh"]
        return cells

    def _describe_times(self, services: Sequence[Service]) -> dict[str, Value]:
        """Return the row's date or range of dates, and its start and end.

        As on certificates, a visit to a family has no times of day.
        """
        first = self._date(min(row["date"] for row in services))
        last = self._date(max(row["date"] for row in services))
        cells: RowValues = {"date": first if first == last else self._period(first, last)}
        if any(row["activity_id"] == VISIT_ACTIVITY_ID for row in services):
            return cells | {"start": first.text, "end": last.text}
        moments: dict[str, datetime] = {
            "start": min(row["check_in_at"] for row in services),
            "end": max(row["check_out_at"] for row in services),
        }
        for name, moment in moments.items():
            local = moment.astimezone(self.zone)
            day = DATE_STYLES[self.date_style].format(local)
            cells[name] = Moment(local, f"{day} {local:%H:%M}")
            # A time without its date is given only if all the row's services have one date.
            if first == last:
                cells[f"{name}_time"] = Moment(local.time(), f"{local:%H:%M}")
        return cells

    def _period(self, first: Moment, last: Moment) -> str:
        until = "至" if self.language == "zh" else " to "
        return until.join(as_text(apply_format(day, self.date_format)) for day in (first, last))

    def _date(self, iso: str) -> Moment:
        day = date.fromisoformat(iso)
        return Moment(day, DATE_STYLES[self.date_style].format(day))

    def _venue(self, activity_id: str) -> str:
        """Return the present address, so that a venue which became a shelter is withheld."""
        address = self.activities.get(activity_id, {}).get("address") or ""
        return localise_address(address, self.language)

    def _organisation(self, organisation_id: str) -> str:
        return str(self.organisations.get(organisation_id, {}).get("name", ""))

    def _join(self, texts: Iterable[str]) -> str:
        return ("、" if self.language == "zh" else "; ").join(dict.fromkeys(filter(None, texts)))
