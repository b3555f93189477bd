"""Tell what people entered in a trial from what is made up.

A trial has the example, or only the four trial accounts, and then no manifest. The supervisor asks
while it runs, so this module imports none of the services.
"""

from collections.abc import Collection, Iterator
from datetime import UTC, datetime, timedelta

from deploy.data_folder.contents import Client
from deploy.example.manifest_file import ExampleManifest
from deploy.example.programme import LONGEST_DUTY_HOURS
from shared.contracts.catalogue import SERVICES
from shared.storage.mongo import Db, Document

CONFIDENTIAL = (
    *("help_requests", "incidents", "award_objections"),
    *("families", "pairings", "visits", "visit_pauses", "gifts", "screenings"),
)
WITHOUT_AUTHOR = {
    "registers": ("plans", "reports"),
    "notifications": ("sending", "webhook_endpoints"),
}
"""Work that names no author, and so is told from the example's by the manifest's IDs."""
_NOT_WORK = {
    *("accesses", "case_accesses", "reads", "custom_reads", "roster_views", "looks"),
    *("archives", "exports", "downloads", "move_outs", "certificate_prints"),
    *("case_history", "imports", "journals", "currency_journals", "sole_decisions"),
}
"""Logs of reading, copies that can be made again, and by-products of other records."""
_TITLES_SHOWN = 3
_NEVER = datetime.fromtimestamp(0, UTC)


def has_real_people(
    client: Client, manifest: ExampleManifest | None, trial_names: Collection[str]
) -> bool:
    """Return whether somebody has registered, or a confidential record may name somebody."""
    made_up = {"_id": {"$in": manifest.people if manifest else []}}
    real = {"$nor": [made_up, {"name": {"$in": [*trial_names]}}]}
    if client.kindhours_volunteers["people"].find_one(real, ["_id"]):
        return True
    return has_own_cases(client, manifest)


def has_own_cases(client: Client, manifest: ExampleManifest | None) -> bool:
    cases = filter_own_cases(client.kindhours_registers, manifest)
    return any(client.kindhours_registers[name].find_one(cases, ["_id"]) for name in CONFIDENTIAL)


def filter_own_cases(registers: Db, manifest: ExampleManifest | None) -> Document:
    """Build the filter for cases that somebody added or changed after the example's creation.

    Nothing shows whether such an entry was a trial, not even the account that made it.
    """
    since = _NEVER
    if manifest:  # the example writes its cases on the evening before its current shift
        since = datetime.fromisoformat(manifest.on_until) - timedelta(hours=LONGEST_DUTY_HOURS)
    by_user = {"$or": [{"at": {"$gte": since}, "by": {"$ne": "system"}}, {"by": "public"}]}
    history = registers["case_history"].find(by_user, ["_id"])
    changed = {entry["_id"].split("/")[1] for entry in history}
    # A case's creation is not in its history.
    return {"$or": [by_user, {"_id": {"$in": [*changed]}}], "destroyed_at": None}


def list_own_work(
    client: Client, manifest: ExampleManifest | None, *, ignoring: Collection[str] = ()
) -> list[str]:
    """Describe what people added, such as ``activities: 2 (Lantern day, River walk)``.

    Every collection is searched, so that a new kind of record counts without being listed here.
    Records about made-up volunteers, and the tour's activities, are not anybody's work.
    """
    return [
        _describe(name, rows)
        for service in SERVICES
        for name, query in _queries(client[f"kindhours_{service}"], service, manifest)
        if name not in ignoring
        and (rows := [*client[f"kindhours_{service}"][name].find(query, ["title"])])
    ]


def _queries(
    database: Db, service: str, manifest: ExampleManifest | None
) -> Iterator[tuple[str, Document]]:
    ids = manifest.ids if manifest else {}
    later = {"$gt": datetime.fromisoformat(manifest.finished_at) if manifest else _NEVER}
    person = {"$nin": [None, "system"]}
    authored = {
        "$or": [{"at": later, "by": person}, {"created_at": later, "created_by": person}],
        "volunteer_id": {"$nin": manifest.people if manifest else []},
        "is_from_tour": {"$ne": True},
        "duty_id": None,  # a job adds a duty's days in the name of the person in charge
    }
    for name in sorted({*database.list_collection_names()} - _NOT_WORK):
        if name not in WITHOUT_AUTHOR.get(service, ()):
            yield name, authored
        elif manifest is None or name in ids or name != "plans":  # 0.8 did not list its plan
            yield name, {"_id": {"$nin": [*ids.get(name, ())]}}


def _describe(collection: str, rows: list[Document]) -> str:
    line = f"{collection.replace('_', ' ')}: {len(rows)}"
    titles = [row["title"] for row in rows if isinstance(row.get("title"), str)]
    if len(titles) > _TITLES_SHOWN:
        titles[_TITLES_SHOWN:] = ["…"]
    return f"{line} ({', '.join(titles)})" if titles else line
