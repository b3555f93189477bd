"""Remove the people whom an import added, and bring one back if she turns out to have served.

``judge`` gives each person a reason to stay, such as "edited", or None to remove her. A change's
``use`` is another service's reason. ``revert`` replaces the profile by a *blank* without personal
details, and keeps a ``copy`` in the change. If her hours arrive afterwards, ``bring_back`` restores
the profile from that copy.

GONE means that nothing is left to undo. A change's ``after`` has a hash of the profile as it was
imported (``digest``), and the teams that the import made her lead (``led_ids``).
"""

import secrets
from collections.abc import Sequence
from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.people.domain import erasure
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.imports.import_undo import domain
from services.volunteers.imports.import_undo.operations.labels import label_people
from services.volunteers.imports.import_undo.operations.organisations import find_home
from services.volunteers.imports.import_undo.operations.profiles import reseal
from services.volunteers.imports.import_undo.operations.recording import digest_content
from services.volunteers.imports.import_undo.operations.teams import find_teams, step_down
from services.volunteers.store import Store
from services.volunteers.store.references import REFERENCES
from shared.imports import jobs
from shared.imports.store.changes import RecordChange, find_changes
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing, list_record_ids
from shared.imports.undo.state import identity_of
from shared.imports.undo.steps import COPY_PERIOD, bring_back_late
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.references import find_referenced

# The fields that the blank keeps. They hold no personal details: ``commands`` recognises retries,
# and ``generation`` and ``not_before`` keep old links and tokens revoked.
_KEPT_FIELDS = (
    *("_id", "language", "revision", "commands", "created_at", "created_by", "grants"),
    *("service", "service_days", "summary_writes", "former_account_ids", "generation"),
    "not_before",
)
# Hours and course passes from other services. They still arrive on the blank, so a restored profile
# takes them from there and not from the copy.
_REPLICATED_TOTALS = ("service", "service_days", "summary_writes", "earned")


class AddedPeople(Reverser):
    kind = domain.PERSON
    title = ("新增的志愿者", "Volunteers added")
    effect = (
        "这些志愿者的档案将被删除，不再计入人数。她们以后可以重新登记。",
        (
            "These volunteers' profiles are deleted and leave all figures. They can be "
            "registered again."
        ),
    )
    # Other services are asked whether they use these records.
    is_shared = True

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._lookups = context.store.undo_lookups

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        ids = list_record_ids(changes)
        people = self._lookups.people(ids, undoing.session)
        led = self._lookups.led_teams(ids, undoing.session)
        verdicts: list[str | None] = []
        for change, use in zip(changes, self.judge_again(changes, undoing), strict=True):
            person = people[change["record_id"]]
            if set(led.get(person["_id"], ())) - set(change["after"].get("led_ids", ())):
                # She has since been made leader of another team.
                verdicts.append("power")
            else:
                verdicts.append(
                    _judge(person, change, use or change.get("use"), undoing.by, self._store)
                )
        return verdicts

    def judge_again(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        """Look for the uses that this service knows of."""
        ids = list_record_ids(changes)
        uses = find_referenced(undoing.database, REFERENCES, self.kind, ids, {}, undoing.session)
        # Hours that this same undo reverses are no reason to keep her.
        ending_ids = list_record_ids(undoing.list_going(domain.HOURS))
        uses |= dict.fromkeys(self._lookups.with_hours(ids, ending_ids, undoing.session), "hours")
        return [uses.get(change["record_id"]) for change in changes]

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        session = undoing.session
        ids = list_record_ids(changes)
        people = self._lookups.people(ids, session)
        led = self._lookups.led_teams(ids, session)
        for team_id in {team_id for key in ids for team_id in led.get(key, ())}:
            step_down(team_id, ids, undoing, self._context)
        hashes = self._store.former_identities.after_deletions([*people.values()])
        rewrites = []
        for change in changes:
            person = people[change["record_id"]]
            change["copy"] = dict(person)
            change["revision"] = person["revision"] + 1
            rewrites.append((person, self._build_blank(person, hashes[person["_id"]], undoing)))
        self._store.people.rewrite(rewrites, told="left", at=undoing.at, session=session)
        self._store.accesses.record(undoing.by.volunteer_id, ids, "change", undoing.at, session)

    def _build_blank(self, person: Volunteer, hashes: list[str], undoing: Undoing) -> Volunteer:
        """Build the record that stays. It lies in the top organisation, which no undo removes.

        The hashes let safeguards, such as an exclusion from a case, follow her if she returns.
        """
        kept = {name: value for name, value in person.items() if name in _KEPT_FIELDS}
        top_id = split_path(person["organisation_path"])[0]
        document = erasure.archive_document(person, None)
        blank = {
            **kept,
            **erasure.blank_profile(person),
            "number": formats.new_number(secrets.randbelow),  # a file may bring hers again
            "sex": "",
            "birth_date": "",
            "by_name_only": True,
            "identity": self._store.vault.seal(document, person["_id"]),
            "former_identities": hashes,
            "organisation_id": top_id,
            "organisation_path": f"/{top_id}/",
            "team_ids": [],
            "consents": [],
            "standings": [],
            "status": "left",
            "closed": "erased",
            "erased_at": undoing.at,
            "undone": True,
        }
        return cast(Volunteer, blank)

    def bring_back(self, change: RecordChange, undoing: Undoing) -> None:
        """Restore her profile. If she was entered again meanwhile, it is a duplicate to merge."""
        session = undoing.session
        is_taken = partial(self._lookups.is_taken, "people", session=session)
        blank = self._store.people.get(change["record_id"], session)
        copy = domain.without_fields(cast(Volunteer, change["copy"]), [*_REPLICATED_TOTALS])
        totals = {name: value for name, value in blank.items() if name in _REPLICATED_TOTALS}
        person = cast(Volunteer, {**copy, **totals, "closed": None, "undone": False})
        home = find_home(person["organisation_path"], undoing, self._context)
        person["organisation_id"] = home["_id"]
        person["organisation_path"] = home["path"]
        person["team_ids"] = find_teams(person["team_ids"], undoing, self._context)
        person["identity"] = reseal(person["identity"], person["_id"], undoing, self._context)
        # Her ID document is unreadable or now on another profile, so she returns as incomplete.
        if person["identity"]["kind"] == UNVERIFIED and copy["identity"]["kind"] != UNVERIFIED:
            person["by_name_only"] = True
            person["from_list"] = True
        if "imported" in person and is_taken({"imported.key": person["imported"]["key"]}):
            del person["imported"]
        if is_taken({"number": person["number"]}):
            person["number"] = blank["number"]
        rewrites = [(blank, person)]
        self._store.people.rewrite(rewrites, told="returned", at=undoing.at, session=session)

    def finish(self, job: Document, record_ids: Sequence[str]) -> None:
        """Remove the deleted people's details from the events published since the import."""
        first_id = job["staged"][:7]  # its first digits are the time before the first write
        self._lookups.redact_past_states(set(record_ids), first_id)

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        return label_people(changes, by, self._context)


def _judge(
    person: Volunteer, change: RecordChange, use: str | None, by: Identity, store: Store
) -> str | None:
    if person.get("closed") == "erased":
        return GONE
    if domain.count_merges(person):
        return "merged"
    if reason := domain.find_account_obstacle(person) or use:
        return reason
    # A job may have encrypted her note since the import, which is no edit.
    digests = map(digest_content, (person, store.office_notes.opened(person)))
    if change["after"]["digest"] not in digests:
        return "edited"
    return None if by.reaches("coordinator", person["organisation_path"]) else "out_of_scope"


def bring_back_served(*, context: Context) -> None:
    """Restore each removed person whose hours arrived after the undo's last check."""
    store = context.store
    for key in store.undo_lookups.list_removed_with_hours(context.clock() - COPY_PERIOD):
        store.transaction(partial(_bring_back_if_served, key, context))


def _bring_back_if_served(volunteer_id: str, context: Context, session: ClientSession) -> None:
    database = context.store.database
    if not context.store.undo_lookups.with_hours([volunteer_id], [], session):
        return  # the reversal of her imported hours is on its way
    kept = {"record_id": volunteer_id, "kind": domain.PERSON, "copy": {"$ne": None}}
    for change in find_changes(database, kept, session=session):
        # A change's id is "<job id>/<kind>/<key>".
        job_filter = {"_id": change["_id"].partition("/")[0]}
        if job := database[jobs.COLLECTION].find_one(job_filter, session=session):
            undoing = Undoing(job, identity_of(job["undo"]), "", context.clock(), database, session)
            bring_back_late(AddedPeople(context), change, "hours", undoing)
