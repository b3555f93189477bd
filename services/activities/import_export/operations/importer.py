"""Import activities from a spreadsheet: future ones as drafts, past ones as closed records.

An activity's id derives from the importing organisation, the source system and the external id, so
importing a file again creates no duplicates.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.activities.closing.domain import MAX_GOODS, MAX_QUANTITY
from services.activities.context import Context
from services.activities.import_export.domain.rows import activity_from_rows
from services.activities.import_export.operations.columns import COLUMNS
from services.activities.programme.domain import payloads, validation
from services.activities.programme.domain.records import Activity, ActivityChanges
from services.activities.programme.store.search import title_search_keys
from services.activities.publishing.operations.drafts import as_point
from shared.contracts.activities import ActivityClosed
from shared.contracts.activity_fields import with_defaults
from shared.ids import id_from, new_id
from shared.imports.columns import OWN_SOURCE, CellUnreadable
from shared.imports.importer import Entry, ParsedRow
from shared.imports.organisations import OrganisationNames
from shared.imports.processing import run_next
from shared.parsing.coordinates import to_wgs84
from shared.parsing.numbers import COUNT, YUAN, number_in
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry

_ITEM = re.compile(r"(.{1,30}?)\s*[×*]\s*(\d[^×*]*)|([^\d×*]{1,30}?)[\s:：]*(\d\S*)")
_ITEM_SEPARATOR = re.compile(r"(?:[、;；\n]|[,，](?!\d{3}))\s*")


def import_activities(*, context: Context) -> None:
    """Run all pending activity import jobs."""
    while True:
        importer = ImportActivities(context)
        if not run_next(importer, database=context.store.database, clock=context.clock):
            return


class ImportActivities:
    """The shared.imports.importer.Importer for one job. Activity lists need no encryption."""

    name = "activities"
    columns = COLUMNS
    group_by = "external_id"

    def __init__(self, context: Context) -> None:
        self._store, self._clock, self._settings = context.store, context.clock, context.settings
        self._names: OrganisationNames[Document] | None = None

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        """Prefetch nothing: organisations are few and are cached on first use."""

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Build one activity from its rows. Raises parsing and validation errors."""
        values, settings, now = [row.values for row in rows], self._settings, self._clock()
        fields = activity_from_rows(values, settings.zone, now)
        system = fields.pop("map", None)
        if point := fields.get("point"):
            point["latitude"], point["longitude"] = to_wgs84(**point, system=system)
        self._names = self._names or OrganisationNames(
            self._store.copies.within([job["organisation_path"]]), job["organisation_id"]
        )
        organisation = self._names.find(values[0]["organisation"])
        activity = self._build_activity(with_defaults(fields))
        if activity["status"] == "closed":
            activity |= read_results(values)
        external_id = values[0]["external_id"]
        key = external_id or f"{activity['title']}|{activity['starts_at']:%Y-%m-%dT%H:%M%z}"
        source = values[0]["source"] or ""
        activity |= {
            "_id": id_from("imported activity", job["organisation_id"], source, key),
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
            "person_in_charge_id": job["by"],
            "withdrawal_minutes": settings.withdrawal_minutes,
            "search": title_search_keys(activity["title"]),
            "reason": None,
            "copied_from": None,
            "created_by": job["by"],
            "created_at": now,
            "published_at": None,
            "ended_at": activity.get("ended_at"),
            "imported": {"source": source, "id": external_id, "job_id": job["_id"]},
            "revision": 1,
        }
        keys = [activity["_id"]]
        if source == OWN_SOURCE and external_id:  # an export adds nothing to its own installation
            keys.append(external_id)
        return Entry(keys, dict(activity), rows=len(rows))

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys whose activity exists. An exported id may be followed by "/part"."""
        stored = self._store.activities.existing_ids([key.partition("/")[0] for key in keys])
        return {key for key in keys if key.partition("/")[0] in stored}

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        """Insert the activities, with an ActivityClosed event for each archived one."""
        now = self._clock()
        self._store.activities.insert_all(
            [{**record, "outbox": _events(cast(Activity, record), now)} for record in records],
            session,
        )

    def seal(self, data: bytes, job_id: str) -> bytes:
        return data

    def unseal(self, data: bytes, job_id: str) -> bytes:
        return data

    def _build_activity(self, fields: Document) -> Activity:
        """Normalise and validate an activity, attributing shift errors to spreadsheet columns."""

        settings = self._settings
        activity = validation.normalise_activity(
            {**fields, "point": as_point(fields["point"])}, new_id
        )
        if "starts_at" in fields:  # an archived activity may have dates but no shifts
            activity |= {"starts_at": fields["starts_at"], "ends_at": fields["ends_at"]}
        try:
            validation.validate_activity(
                activity, settings.longest_shift_hours, settings.location_people
            )
        except Invalid as error:
            column = "role" if (error.field or "").endswith("name") else "times"
            error.field = column if (error.field or "").startswith("shifts") else error.field
            raise
        return activity


def _events(activity: Activity, now: datetime) -> list[OutboxEntry]:
    if activity["status"] != "closed":
        return []
    return [outbox_entry(ActivityClosed, activity["_id"], payloads.activity_data(activity), at=now)]


class TotalRepeated(Invalid):
    """Raised when several rows have a figure, which could be either a total or a part."""

    zh = "这是整个活动的合计数，请只填在该活动的其中一行。"
    en = "This is a total for the whole activity. Enter it in only one of its rows."


def read_results(rows: Sequence[Mapping[str, Any]]) -> ActivityChanges:
    """Return the results and summary, where given. Raises CellUnreadable, TotalRepeated."""
    guests, goods, money = (_total(rows, name) for name in ("guests", "goods", "money"))
    changes: ActivityChanges = {}
    if guests or goods or money:
        changes["results"] = {
            "guests": _amount(guests or "0", "guests"),
            "goods": _parse_goods(goods),
            "fen": _amount(money or "0", "money", YUAN, 100),
        }
    if summaries := dict.fromkeys(row["summary"] for row in rows if row["summary"]):
        changes["summary"] = "\n".join(summaries)
    return changes


def _total(rows: Sequence[Mapping[str, Any]], name: str) -> str:
    texts = [row[name] for row in rows if row[name]]
    if len(texts) > 1:
        raise TotalRepeated(field=name)
    return "".join(texts)


def _amount(text: str, field: str, unit: str = COUNT, scale: int = 1) -> int:
    amount = number_in(text, unit)
    if amount is None or amount * scale % 1 or amount > MAX_QUANTITY:
        raise CellUnreadable(field=field, zh="确切的数目，如 80", en="an exact amount such as 80")
    return int(amount * scale)


def _parse_goods(text: str) -> dict[str, int]:
    """Parse "大米20袋、宣传册 300" or, for a name with digits, "N95口罩×50"."""
    goods: Counter[str] = Counter()
    for index, item in enumerate(filter(None, _ITEM_SEPARATOR.split(text))):
        match = _ITEM.fullmatch(item.strip())
        if match is None or index >= MAX_GOODS:
            raise CellUnreadable(
                field="goods",
                zh=f"最多{MAX_GOODS}种物品及数量，如 大米×20、宣传册×300",
                en=f"up to {MAX_GOODS} items with quantities, such as rice×20, leaflets×300",
            )
        goods[match[1] or match[3]] += _amount(match[2] or match[4], "goods")
    return dict(+goods)
