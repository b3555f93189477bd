"""Take back the details and qualifications that an import gave to existing volunteers.

An import fills blanks, extends qualifications, and replaces a phone or village if asked. So no undo
restores an earlier ID number or lengthens a qualification. A restored phone ends all access through
the imported one.

In a change of details, ``before`` maps each field to [its old value], or to [] if it was absent,
and ``after`` to a hash of the imported value. ``_merges`` and ``_minutes`` in ``after`` are the
profile's number of merge steps and its credited minutes at the time. ``judge`` returns a reason to
leave a profile alone, such as "edited", or GONE if nothing is left to undo, or None to undo it.

In a change of a qualification, ``_name`` is its name. ``held`` is [] if she lacked it, [None] if it
never expires, and otherwise [its expiry].
"""

from typing import cast

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import IdentityDocument, placeholder_document
from services.volunteers.core.records.domain.types import (
    EncryptedIdentity,
    Organisation,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.imports.import_undo import domain
from services.volunteers.imports.import_undo.operations.labels import add_detail, label_people
from services.volunteers.imports.import_undo.operations.recording import digest_field
from services.volunteers.membership.profiles.operations.change import end_old_phones
from shared.ids import new_id
from shared.imports.jobs import submitters
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing, list_record_ids
from shared.security.auth import Identity
from shared.security.keyring import KeyMissing


def reseal(
    sealed: EncryptedIdentity, volunteer_id: str, undoing: Undoing, context: Context
) -> EncryptedIdentity:
    """Encrypt a saved ID document again. Use a placeholder if it is unreadable or in use."""
    store = context.store
    document: IdentityDocument | None
    try:
        document = store.vault.decrypt(sealed, volunteer_id)
    except KeyMissing:
        document = None
    indexes = store.vault.indexes(document) if document else []
    if document is None or store.people.find_by_blind_indexes(indexes, undoing.session):
        document = placeholder_document(new_id())
    return store.vault.seal(document, volunteer_id)


class _ProfileReverser(Reverser):
    batch_size = 50

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        people = self._store.undo_lookups.people(list_record_ids(changes), undoing.session)
        return [self._judge(people[change["record_id"]], change, undoing) for change in changes]

    def _judge(self, person: Volunteer, change: RecordChange, undoing: Undoing) -> str | None:
        if person.get("closed") == "erased":
            return GONE
        if person.get("merged_into") or domain.count_merges(person) != change["after"]["_merges"]:
            return "merged"
        if not undoing.by.reaches("coordinator", person["organisation_path"]):
            return "out_of_scope"
        return self._find_obstacle(person, change, undoing)

    def _find_obstacle(
        self, person: Volunteer, change: RecordChange, undoing: Undoing
    ) -> str | None:
        return None

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        labels = zip(label_people(changes, by, self._context), changes, strict=True)
        return [add_detail(label, change["after"].get("_name", "")) for label, change in labels]

    def _log_edits(self, changes: Changes, undoing: Undoing) -> None:
        by = undoing.by.volunteer_id
        ids = list_record_ids(changes)
        self._store.accesses.record(by, ids, "change", undoing.at, undoing.session)


class CompletedProfiles(_ProfileReverser):
    kind = domain.DETAILS
    title = ("补充了资料的志愿者", "Existing profiles that gained details")
    effect = (
        "这次导入补充的资料将恢复为导入前的内容。",
        "The details that this import added return to what they were before.",
    )

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        self._signed_in_ids = self._store.undo_lookups.find_signed_in(
            list_record_ids(changes), undoing.job["created_at"], undoing.session
        )
        self._homes = self._load_earlier_homes(changes, undoing)
        return super().judge(changes, undoing)

    def _load_earlier_homes(self, changes: Changes, undoing: Undoing) -> dict[str, Organisation]:
        ids = {key for change in changes for key in change["before"].get("organisation_id", ())}
        return self._store.undo_lookups.organisations(ids, undoing.session)

    def _find_obstacle(
        self, person: Volunteer, change: RecordChange, undoing: Undoing
    ) -> str | None:
        names = change["before"].keys() & change["after"].keys()
        # These details, such as the phone, open the account. They stay once its owner may rely on
        # them.
        if not domain.ACCOUNT_FIELDS.isdisjoint(names):
            if reason := domain.find_account_obstacle(person):
                return reason
            if person["_id"] in self._signed_in_ids:
                return "account"
        if "identity" in names and domain.count_minutes(person) > change["after"]["_minutes"]:
            return "hours"  # they were credited to the holder of this ID
        # The path also changes when an organisation moves, which is no edit of the profile.
        compared = names - {"organisation_path"}
        if any(digest_field(person, name) != change["after"][name] for name in compared):
            # ``handover`` means that a merger of organisations has moved her. From here on,
            # "merged" is about organisations, and also stands for a former one that is closed or
            # gone.
            return "merged" if "organisation_id" in names and person.get("handover") else "edited"
        if "organisation_id" in names:
            [home_id] = change["before"]["organisation_id"]
            home = self._homes.get(home_id)
            if home is None or home["status"] != "active":
                return "merged"
            if not undoing.by.reaches("coordinator", home["path"]):
                return "out_of_scope"
        return None

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        session = undoing.session
        people = self._store.undo_lookups.people(list_record_ids(changes), session)
        absent = {
            change["record_id"]: [name for name, earlier in change["before"].items() if not earlier]
            for change in changes
        }
        homes = self._load_earlier_homes(changes, undoing)
        edits = []
        for change in changes:
            key = change["record_id"]
            values = {name: earlier[0] for name, earlier in change["before"].items() if earlier}
            updates = cast(VolunteerChanges, values)
            person = domain.without_fields(people[key], absent[key])
            if "identity" in updates:
                updates["identity"] = reseal(updates["identity"], key, undoing, self._context)
            if "organisation_id" in updates:
                home = homes[updates["organisation_id"]]
                updates["organisation_path"] = home["path"]
                person["organisation_id"] = home["_id"]  # so the other is no former home of hers
            edits.append((person, updates))
        self._store.undo_lookups.unset("people", absent, session)
        self._store.people.change_all(edits, told="details", at=undoing.at, session=session)
        replaced: list[tuple[Volunteer, Volunteer]] = [
            (person, {**person, **updates}) for person, updates in edits if updates.get("phone")
        ]
        end_old_phones(replaced, undoing.by, self._context, session)
        self._log_edits(changes, undoing)


class Qualifications(_ProfileReverser):
    kind = domain.QUALIFICATION
    title = ("登记或延长的资格", "Qualifications added or extended")
    effect = (
        (
            "新增的资格将被删除，延长的改回原有效期。因此不再具备资格的人，"
            "其报名会标为“不符合条件”。"
        ),
        (
            "New qualifications are removed, and extended ones get their earlier expiry. "
            "Sign-ups that need them are marked ineligible."
        ),
    )

    def _find_obstacle(
        self, person: Volunteer, change: RecordChange, undoing: Undoing
    ) -> str | None:
        held = domain.read_attested(person, change["after"]["_name"])
        if not held or held == change["before"]["held"]:
            return GONE
        if held != change["after"]["held"]:
            return "edited"
        # Nobody may change her own qualification this way, unless she submitted the import herself.
        is_own = person["_id"] == undoing.by.volunteer_id
        return "own" if is_own and person["_id"] not in submitters(undoing.job) else None

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        for change in changes:
            person = self._store.people.get(change["record_id"], undoing.session)
            name = change["after"]["_name"]
            updates = domain.restore_attested(person, name, change["before"]["held"])
            self._store.people.change(
                person, updates, told="qualifications", at=undoing.at, session=undoing.session
            )
        self._log_edits(changes, undoing)
