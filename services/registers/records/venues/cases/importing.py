"""Import venues. A venue is identified by its organisation, type, name and address.

``since`` is the day from which a venue counts, and ``since_period`` the date as stated, if that is
no full day. "2016" gives 2016-12-31 and "2016"; a blank cell gives today and "" (unknown).
``model_since`` dates the recognition as a model venue in the same way.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.importer import RegisterImporter
from services.registers.core.figures.domain.venue_types import VenueType
from services.registers.records.venues import domain
from services.registers.records.venues.cases.sheet_columns import (
    AREA_COLUMN,
    AREA_HEADING,
    COLUMNS,
    CUSTOM_COLUMN,
    FIELDS,
    START_DATES,
    TYPE_LABELS,
)
from services.registers.records.venues.cases.sheet_types import read_type
from services.registers.records.venues.cases.undoing import AddedVenues
from services.registers.records.venues.cases.venues import VENUES, iter_venues, position_of
from services.registers.records.venues.views import own_types
from shared.cases import SYSTEM, CaseChange, CaseRepository
from shared.cases.import_undo import NEW_CASE
from shared.contracts.activity_fields import is_withheld
from shared.ids import id_from
from shared.imports.base import uploader_of
from shared.imports.choices import SKIP, Choices
from shared.imports.columns import CellTooLong, CellUnreadable
from shared.imports.headings import normalise_heading
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.layout import Layout
from shared.imports.organisations import name_key
from shared.imports.questions import Option, Question, answer, unknown_value
from shared.imports.store import sealing
from shared.imports.store.changes import ChangeLog
from shared.imports.undo.reverser import Reverser
from shared.parsing.coordinates import MapMissing
from shared.people.matching import PersonNotFound
from shared.refusal import Conflict, Refusal
from shared.storage.mongo import Document
from shared.time.periods import first_day, is_day, last_day


class VenueMayExist(Conflict):
    zh = "已有同类型、同名称的阵地，但地址或所属组织不同。请确认是不是同一处。"
    en = (
        "A venue of this type and name is listed at another address or organisation. Say whether "
        "it is the same one."
    )


def _key_of(venue: Mapping[str, Any]) -> str:
    return json.dumps(
        [venue["organisation_id"], venue["type"], venue["title"], name_key(venue["address"])]
    )


class VenueImporter(RegisterImporter):
    """The importer for one job. It files each venue as the form does."""

    name = "places"
    key_name = "imports/places"
    columns = (*COLUMNS, AREA_COLUMN, CUSTOM_COLUMN)

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._stored: dict[str, list[Document]] = {}
        self._types: dict[str, dict[str, VenueType]] = {}

    def seal(self, data: bytes, job_id: str) -> bytes:
        return sealing.seal(self._upload_keys(), data, job_id)

    def unseal(self, data: bytes, job_id: str) -> bytes:
        return sealing.unseal(self._upload_keys(), data, job_id)

    def _upload_keys(self) -> list[bytes]:
        """Return no key in an installation without CASE_KEYS, which can still import venues."""
        return [self._encryption_key()] if self._context.store.data_keys.available else []

    def interpret(self, layouts: Sequence[Layout]) -> None:
        """Read unused columns such as 建筑面积(平方米) as areas.

        Their cells become ``row.parts``.
        """
        for layout in layouts:
            for heading in layout.headings_of(""):
                if AREA_HEADING.fullmatch(normalise_heading(heading.name)):
                    layout.assign(heading, "area")

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Check everything that filing would refuse, and return the form's values."""
        row = rows[0]
        today = self._context.today
        _check_ranges(row.values, today)
        venue: Document = {name: field.blank for name, field in FIELDS.items()}
        venue |= {name: value for name, value in row.values.items() if value is not None}
        venue |= {"rooms": _read_premises(row), **_read_dates(row.values, today)}
        venue["organisation_id"] = self._find_organisation(row, job)["_id"]
        venue.pop("organisation", None)
        types = self._types_for(row, job)
        venue["type"] = read_type(row, types)
        if types[venue["type"]].is_shelter:
            # This replaces the address with a placeholder, and clears the coordinates.
            venue |= domain.LOCATION_FIELDS
        elif is_withheld(venue):
            raise domain.PublicAddressMissing(field="address")
        if keeper := venue["keeper_id"]:
            venue["keeper_id"] = self._find_keeper(keeper, job)
        if venue["point"]:
            if not venue["map"]:
                raise MapMissing(field="map")
            position_of(venue)
        # Saving resets ``model_since`` to today unless ``model_of`` equals the level.
        if "model_since" in venue:
            venue["model_of"] = venue["level"]
        if self._is_stored(venue, row, job):
            self._already_imported.add(_key_of(venue))
        return Entry([_key_of(venue)], venue)

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        keeper = row.values["keeper_id"]
        return failures(
            lambda: _check_ranges(row.values, self._context.today),
            lambda: self._find_organisation(row, job),
            lambda: row.values["type"] and read_type(row, self._types_for(row, job)),
            lambda: keeper and self._find_keeper(keeper, job),
        )

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        venue = entry.record
        organisation = self._context.store.replicas.known_organisation(venue["organisation_id"])
        details = (
            organisation["name"],
            venue["address"],
            venue.get("since_period", venue.get("since")),
        )
        # An office's own type has no translation.
        labels = TYPE_LABELS.get(venue["type"], (venue["type"], venue["type"]))
        zh = " · ".join(filter(None, (venue["title"], labels[0], *details)))
        en = " · ".join(filter(None, (venue["title"], labels[1], *details)))
        return zh, en

    def reversers(self) -> Sequence[Reverser]:
        return [AddedVenues(self._context)]

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        log = ChangeLog(job, self._context.store.database, session)
        for venue in records:
            values = {name: venue[name] for name in FIELDS}
            # The dates and custom values are not form fields, so a creation hook writes them.
            dates = {name: venue[name] for name in venue.keys() - values.keys()}
            backdated = replace(VENUES, on_create=partial(_backdate, dates))
            if CUSTOM_COLUMN.name in venue:  # keep them, even before their fields have moved in
                backdated = replace(backdated, load_form_settings=None)
            created = CaseRepository(backdated, self._context, session).create(
                values,
                by=uploader_of(job),
                case_id=id_from(job["_id"], _key_of(venue)),
                check_people=False,
            )
            log.add(AddedVenues.kind, created["_id"], NEW_CASE)
        log.save()

    def _types_for(self, row: ParsedRow, job: Document) -> dict[str, VenueType]:
        """Return the types of the row's organisation or, if that is unknown, of the job's."""
        path = job["organisation_path"]
        with suppress(Refusal):
            path = self._find_organisation(row, job)["path"]
        if path not in self._types:
            self._types[path] = domain.with_presets(own_types(path, self._context))
        return self._types[path]

    def _find_keeper(self, text: str, job: Document) -> str:
        try:
            return self._find_volunteer_id(text, "keeper_id", job)
        except PersonNotFound as error:
            empty = [("", "不是志愿者，不填", "Not a volunteer: leave empty")]
            raise error.asking(unknown_value("keeper_id", text, empty, typed=True)) from None

    def _namesakes(self, venue: Document, organisation_id: str) -> list[Document]:
        """List namesakes of this type or shelters, in an organisation and its predecessors."""
        if organisation_id not in self._stored:
            ids = self._context.store.replicas.with_predecessors([organisation_id])
            self._stored[organisation_id] = [*iter_venues(self._context, ids)]
        return [
            other
            for other in self._stored[organisation_id]
            if other["title"] == venue["title"]
            and (other["type"] == venue["type"] or is_withheld(other))
        ]

    def _is_stored(self, venue: Document, row: ParsedRow, job: Document) -> bool:
        """Look for the venue, also at an earlier address. Raises VenueMayExist.

        It may be one of the selected organisation, where release 0.3 filed a village's venue if it
        did not know the column.
        """
        address = name_key(venue["address"])
        venues = CaseRepository(VENUES, self._context)
        own = self._namesakes(venue, venue["organisation_id"])
        if any(_may_be_at(other, address) for other in own):
            return True
        for other in own:
            edits = venues.whole_history(other["_id"], by=SYSTEM)
            if address in (name_key(edit.previous.get("address") or "") for edit in edits):
                return True
        above = self._namesakes(venue, job["organisation_id"])
        similar = own + [other for other in above if _may_be_at(other, address)]
        if similar:
            _check_confirmed_as_new(venue, row, known_address=similar[0]["address"])
        return False


def _may_be_at(stored: Document, address_key: str) -> bool:
    """Compare addresses. A shelter matches any, so that an old list cannot publish its address."""
    return is_withheld(stored) or name_key(stored["address"]) == address_key


def _check_confirmed_as_new(venue: Document, row: ParsedRow, *, known_address: str) -> None:
    """Raise VenueMayExist with a question, unless the user has said that it is another venue."""
    key = f"venue in {row.reference}"
    if row.answers.get(key) == "new":
        return
    options = [
        answer(key, "new", "是另一处，导入", "Another venue: import it"),
        Option("是同一处，跳过", "The same venue: skip it", Choices(rows={row.reference: SKIP})),
    ]
    title = venue["title"]
    zh = f"“{title}”已登记在“{known_address}”。{row.location:zh}是另一处吗？"
    en = f"“{title}” is listed at “{known_address}”. Is row {row.location} another venue?"
    raise VenueMayExist(field="address").asking(Question(key, zh, en, options))


def _read_premises(row: ParsedRow) -> str:
    """Add each area to the premises, with the unit in its heading."""
    texts = [row.values["rooms"]]
    for part in row.parts:
        heading = AREA_HEADING.fullmatch(normalise_heading(part.heading.name))
        unit = (heading[1] or "") if heading and part.value[-1].isdecimal() else ""
        texts.append(f"面积{part.value}{'平方米' if unit == 'm2' else unit}")
    if len(text := "，".join(filter(None, texts))) > FIELDS["rooms"].maximum:
        raise CellTooLong(field="rooms", most=FIELDS["rooms"].maximum)
    return text


def _read_dates(values: Mapping[str, Any], today: date) -> Document:
    """Count a venue from the last day of a month or year, and keep that period as it was stated."""
    dates = {"until": str(last_day(values["until"]))} if values["until"] else {}
    required_starts = START_DATES if values["level"] else ("since",)
    for name in required_starts:
        if not values[name]:
            dates |= {name: str(today), f"{name}_period": ""}
    for name in filter(values.get, START_DATES):
        dates[name] = str(min(last_day(values[name]), today))
        if not is_day(values[name]):
            dates[f"{name}_period"] = values[name]
    return dates


def _backdate(dates: Document, change: CaseChange) -> None:
    change.record |= dates


def _check_ranges(values: Mapping[str, Any], today: date) -> None:
    for name in (*START_DATES, "keeper_since"):
        if values[name] and not date(1949, 1, 1) <= first_day(values[name]) <= today:
            raise CellUnreadable(
                field=name, zh="1949年至今天的日期", en="a date from 1949 to today"
            )
    low = FIELDS["radius"].minimum
    high = FIELDS["radius"].maximum
    if values["radius"] is not None and not low <= values["radius"] <= high:
        raise CellUnreadable(field="radius", zh=f"{low}至{high}", en=f"{low} to {high}")
