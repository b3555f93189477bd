"""Import activities from a spreadsheet: future ones as drafts, past ones as closed records.

Importing a file again creates no duplicates; see domain/repeats.py.
"""

from collections.abc import Sequence
from datetime import tzinfo
from itertools import chain
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import natures, validation
from services.activities.core.programme.domain.held_dates import get_held_dates
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.publishing.operations.drafts import UnknownOrganisation, as_point
from services.activities.workspace.import_export.domain.repeats import fingerprint, is_repeat
from services.activities.workspace.import_export.domain.rows import (
    ARCHIVE,
    MOMENT_COLUMNS,
    Moment,
    NotArchived,
    Values,
    activity_from_rows,
    list_unused_columns,
)
from services.activities.workspace.import_export.operations.attendance import (
    assign_attendance,
    offer_attendance,
    without_attendance,
)
from services.activities.workspace.import_export.operations.columns import COLUMNS, parse_date_cell
from services.activities.workspace.import_export.operations.results import read_results
from services.activities.workspace.import_export.operations.settings import SettingCells
from services.activities.workspace.import_export.operations.undoing import (
    ARCHIVED,
    DRAFT,
    ArchivedActivities,
    Drafts,
)
from services.activities.workspace.import_export.store import (
    find_registered,
    index_imported,
    list_undone_ids,
)
from shared.contracts.activity_fields import NATURES, with_defaults
from shared.ids import id_from, new_id
from shared.imports.base import run_pending, undo_pending
from shared.imports.choices import Choices
from shared.imports.columns import OWN_SOURCE
from shared.imports.importer import Entry, Importer, ParsedRow
from shared.imports.layout import Layout
from shared.imports.organisations import KnownPlaces, OrganisationNames
from shared.imports.questions import Question, ask_to_choose
from shared.imports.reading.own_exports import ACTIVITY_REGISTER, find_own_export
from shared.imports.store import sealing
from shared.imports.store.changes import ChangeLog
from shared.imports.table_reader import parse_on_trial
from shared.imports.undo.reverser import Reverser
from shared.imports.years import forget_unneeded_years, get_year, read_with_year, restore_lost_zeros
from shared.parsing.coordinates import to_wgs84
from shared.refusal import Invalid, Refusal
from shared.security.keyring import keyed_hash
from shared.storage.mongo import Document

_PAST = "past activities"
_SKIP = "skip"
_ASK_ABOUT_PAST = ask_to_choose(
    _PAST,
    "表中有已经结束的活动。如何处理？",
    "Some of these activities are over. What should happen to them?",
    {
        ARCHIVE: ("作为历史档案导入", "Import them into the archive"),
        _SKIP: ("不导入这些活动", "Leave them out"),
    },
)
_ALL_ARE_PAST = Question(
    _PAST,
    "表中的活动均已结束，将作为历史档案导入",
    "All these activities are over, and will be imported into the archive",
    options=(),
)


def import_activities(*, context: Context) -> None:
    """Run all pending activity import jobs, and their undos."""
    run_pending([ImportActivities], context, context.store.database, context.clock)
    undo_pending([ImportActivities], context, context.store.database, context.clock)


class _Scope:
    """The records of a job's organisation that its rows refer to, loaded once."""

    def __init__(self, job: Document, context: Context) -> None:
        store = context.store
        path = job["organisation_path"]
        self.names = OrganisationNames(store.replicas.within([path]), job["organisation_id"])
        self.settings = SettingCells(store, self.names, path, context.today)
        # The ids of the activities that were imported earlier, by the ``key`` built in ``entry``.
        self.imported_ids = index_imported(store.database)
        self.undone_ids = list_undone_ids(store.database)
        # The stored activities that rows of this file have matched exactly so far.
        self.repeated_ids: set[str] = set()

    def derive_id(self, key: str, given: Document) -> str:
        activity_id = id_from(key, fingerprint(given))
        # An undone import leaves a voided activity under this id, so derive the next one.
        while activity_id in self.undone_ids:
            activity_id = id_from(activity_id)
        return activity_id


class ImportActivities(Importer):
    """The importer for one job."""

    name = "activities"
    columns = COLUMNS
    fixed_questions = (_ASK_ABOUT_PAST,)

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._clock = context.clock
        self._settings = context.settings
        self._scope: _Scope | None = None
        # The (sheet, section) in which each (number, title) first appeared.
        self._first_lists: dict[tuple[str, str], tuple[str, str]] = {}

    def seal(self, data: bytes, job_id: str) -> bytes:
        return sealing.seal(self._upload_keys(), data, job_id)

    def unseal(self, data: bytes, job_id: str) -> bytes:
        return sealing.unseal(self._upload_keys(), data, job_id)

    def _upload_keys(self) -> list[bytes]:
        """Derive the keys from the check-in code's, which are this service's only secrets."""
        return [bytes.fromhex(keyed_hash(key, "imports")) for key in self._settings.code_keys]

    def interpret(self, layouts: Sequence[Layout]) -> None:
        """Ignore a year in a sheet's name or title unless the table's dates lack their own."""
        restore_lost_zeros(layouts, ["date", "end_date"])
        forget_unneeded_years(layouts, MOMENT_COLUMNS, may_stand_alone=False)
        for layout in layouts:
            layout.findings = find_own_export(layout)
            assign_attendance(layout)
            offer_attendance(layout)
        if layouts and _PAST not in layouts[0].answers:
            self._archive_if_all_past(layouts)

    def _archive_if_all_past(self, layouts: Sequence[Layout]) -> None:
        """Answer the question about past activities if the other answer would import nothing."""
        rows = (row for layout in layouts for row, _ in parse_on_trial(layout, COLUMNS))
        if (first := next(rows, None)) and all(map(self._awaits_archiving, chain([first], rows))):
            for layout in layouts:
                layout.choices |= Choices(answers={_PAST: ARCHIVE})
                layout.settled.append(_ALL_ARE_PAST)

    def _awaits_archiving(self, row: ParsedRow) -> bool:
        """Check for an activity that is over, and whose row does not say what to do with it."""
        try:
            activity_from_rows([self._complete(row)], self._settings.zone, self._clock())
        except Refusal as error:
            return isinstance(error, NotArchived) and not row.values["past"]
        return False

    def group_of(self, row: ParsedRow) -> object:
        """Group rows by their number within one sheet, section and year, as numbers restart.

        Only a planned activity may continue, under the same title, in another sheet or section.
        """
        number = row.values["external_id"]
        section = (row.sheet, row.section)
        if number is None:
            return None
        if (row.values["past"] or row.answers.get(_PAST)) == ARCHIVE:
            return section, get_year(row), number
        return self._first_lists.setdefault((number, row.values["title"]), section), None, number

    def known_places(self, job: Document) -> KnownPlaces:
        self._scope = self._scope or _Scope(job, self._context)
        return self._scope.names

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        """Build one activity from its rows, or return None for a past one that is to be skipped.

        Raises parsing and validation errors.
        """
        scope = self._scope = self._scope or _Scope(job, self._context)
        values = [self._complete(row) for row in rows]
        now = self._clock()
        source = values[0]["source"] or ""
        external_id = values[0]["external_id"]
        zone = values[0]["timezone"] or self._settings.zone
        # Kindhours' own exports name themselves in the column ``source``.
        is_exported = source == OWN_SOURCE
        try:
            given = activity_from_rows(values, zone, now)
        except NotArchived as error:
            if values[0]["past"] == _SKIP:
                return None
            # Attach the question only if neither the file nor the user has answered it.
            raise error.asking(*[_ASK_ABOUT_PAST] * (not values[0]["past"])) from None
        # Chinese maps use shifted coordinates. ``map`` names the one that these came from.
        system = given.pop("map", None)
        if point := given.get("point"):
            point["latitude"], point["longitude"] = to_wgs84(**point, system=system)
        # ``home`` is the organisation that the sheet's title names, if the user accepted it.
        organisation = scope.names.find(values[0]["organisation"] or rows[0].home)
        given |= scope.settings.read(values, zone) | {"organisation_id": organisation["_id"]}
        if given["status"] == "closed":
            given |= read_results(values, is_exported=is_exported)
        defaults = {
            "person_in_charge_id": job["by"],
            "withdrawal_minutes": self._settings.withdrawal_minutes,
        }
        activity = self._build_activity(with_defaults(defaults | given), is_exported=is_exported)
        activity["nature"] = natures.decide_nature(activity, given.get("nature"))
        name = external_id or f"{activity['title']}|{activity['starts_at']:%Y-%m-%dT%H:%M%z}"
        # Files reuse their numbers, so several activities can share a key. The id adds the content.
        key = id_from("imported activity", job["organisation_id"], source, name)
        activity |= {
            "_id": scope.derive_id(key, given),
            "organisation_path": organisation["path"],
            "search": title_search_keys(activity["title"]),
            "reason": None,
            "copied_from": None,
            "created_by": job["by"],
            "created_at": now,
            "published_at": None,
            "ended_at": activity.get("ended_at"),
            "imported": {"source": source, "id": external_id, "job_id": job["_id"], "key": key},
            "revision": 1,
        }
        earlier_ids = scope.imported_ids.get(key, [])
        if is_exported and external_id:  # an export adds nothing to its own installation
            # An export's number is the activity's id, with "/planned" for its future shifts.
            earlier_ids = [*earlier_ids, external_id.partition("/")[0]]
        former_id = scope.derive_id(key, without_attendance(given, rows[0].answers))
        if former_id in earlier_ids:
            activity["_id"] = former_id
        if rows[0].findings is ACTIVITY_REGISTER:
            stored_id = find_registered(self._store.database, activity, job)
        else:
            stored_id = self._find_repeat(activity, earlier_ids, scope, is_exported=is_exported)
        # The second key starts with the stored activity's id, so ``known`` reports it as existing.
        keys = [activity["_id"], *([f"{stored_id}/{activity['_id']}"] if stored_id else [])]
        return Entry(keys, dict(activity), rows=len(rows))

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        zh, en = _describe(cast(Activity, entry.record), self._settings.zone)
        names = list_unused_columns([self._complete(row) for row in rows])
        if unused := [column for column in COLUMNS if column.name in names]:
            zh += f" · 没有起止时间，未使用：{'、'.join(column.zh for column in unused)}"
            en += f" · not used without times: {', '.join(column.en for column in unused)}"
        return zh, en

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys whose activity exists. A key is an id, perhaps followed by "/…"."""
        stored = self._store.activities.existing_ids([key.partition("/")[0] for key in keys])
        return {key for key in keys if key.partition("/")[0] in stored}

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        """Insert the activities, with an ActivityClosed event for each archived one."""
        activities = cast(Sequence[Activity], records)
        self._store.activities.insert_imported(activities, self._clock(), session)
        log = ChangeLog(job, self._store.database, session)
        for activity in activities:
            log.add(DRAFT if activity["status"] == "draft" else ARCHIVED, activity["_id"], {})
        log.save()

    def reversers(self) -> Sequence[Reverser]:
        return [Drafts(self._context), ArchivedActivities(self._context)]

    def _complete(self, row: ParsedRow) -> Values:
        """Return a row's values with the year of its dates and the answer about past activities."""
        values = {**row.values, "past": row.values["past"] or row.answers.get(_PAST)}
        values["is_held"] = row.findings is ACTIVITY_REGISTER
        for name in MOMENT_COLUMNS:
            values[name] = read_with_year(row, name, parse_date_cell, self._context.today.year)
        # A row without a date is dated by its own year cell, but not by a year from the title.
        if not any(values[name] for name in MOMENT_COLUMNS) and "year" not in row.captioned:
            values["date"] = Moment(get_year(row) or "")
        return values

    def _find_repeat(
        self, activity: Activity, earlier_ids: Sequence[str], scope: _Scope, *, is_exported: bool
    ) -> str | None:
        """Return the id of the stored activity that the new one repeats. Raises ActivityDiffers."""
        if activity["_id"] in earlier_ids:
            scope.repeated_ids.add(activity["_id"])
            return activity["_id"]
        # An activity that an earlier row of the file repeats exactly is not this row's.
        for stored_id in (key for key in earlier_ids if key not in scope.repeated_ids):
            stored = self._store.activities.get(stored_id)
            if stored and is_repeat(activity, stored, has_unique_key=is_exported):
                return stored_id
        return None

    def _build_activity(self, fields: Document, *, is_exported: bool) -> Activity:
        """Normalise and validate an activity, attributing shift errors to spreadsheet columns."""
        activity = validation.normalise_activity(
            {**fields, "point": as_point(fields["point"])}, new_id
        )
        if "starts_at" in fields:  # an archived activity may have dates but no shifts
            activity |= {"starts_at": fields["starts_at"], "ends_at": fields["ends_at"]}
        # Check-in by location needs ``location_people`` places. An export is exempt, because it
        # divides an activity into its past and future, each with fewer places.
        min_places = 0 if is_exported else self._settings.location_people
        try:
            validation.validate_activity(activity, self._settings.longest_shift_hours, min_places)
        except Invalid as error:
            column = "role" if (error.field or "").endswith("name") else "times"
            error.field = column if (error.field or "").startswith("shifts") else error.field
            raise
        return activity


def _describe(activity: Activity, zone: tzinfo) -> tuple[str, str]:
    start = f"{required(activity['starts_at']).astimezone(zone):%Y-%m-%d %H:%M}"
    dates = " – ".join(dict.fromkeys(get_held_dates(activity, zone) or [start]))
    results = activity.get("results") or {}
    # Each is (value, Chinese template, English template). A fen is 0.01 yuan.
    figures = (
        (len(activity["shifts"]), "{} 个场次", "shifts: {}"),
        (
            sum(row["count"] for row in activity.get("head_counts", ())),
            "志愿者 {} 人",
            "volunteers: {}",
        ),
        (results.get("guests"), "受益 {} 人", "people reached: {}"),
        (results.get("fen") and f"{results['fen'] / 100:,.2f}", "{} 元", "{} yuan"),
    )
    nature = NATURES[activity["nature"]]
    status = ("归档", "Archive") if activity["status"] == "closed" else ("草稿", "Draft")
    zh, en = (
        " · ".join(
            [status[index], dates, activity["title"], activity["kind"]]
            + ([] if nature[index] == activity["kind"] else [nature[index]])
            + [texts[index].format(figure) for figure, *texts in figures if figure]
        )
        for index in (0, 1)
    )
    return zh, en


def active_path(context: Context, organisation_id: str) -> str:
    organisation = context.store.replicas.organisation(organisation_id)
    if organisation is None or organisation["status"] != "active":
        raise UnknownOrganisation(field="organisation_id")
    return str(organisation["path"])
