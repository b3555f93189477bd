"""Record what an import writes, so that it can be undone.

Each change has a ``before``, with what to restore, and an ``after``, by which the undo notices
later edits. For example, filling in a phone stores {"phone": [None]} and a hash of the new number.
Call ``Recorder.save`` last in the transaction, because it reads changed new people again.

If one record is noted several times, ``ChangeLog.update`` keeps each field's first ``before`` and
last ``after``. Its optional last argument tells apart several changes of one record, and orders
them. The undo compares the recorded numbers of merges and credited minutes, to notice a later merge
or service.
"""

from collections.abc import Collection, Iterable

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.records.domain.types import (
    Organisation,
    Team,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.imports.import_undo import domain
from shared.ids import id_from
from shared.imports.store.changes import ChangeLog, digest_of
from shared.storage.mongo import Document

_MAX_DEPTH = 99


def digest_content(record: Volunteer | Team | Organisation) -> bytes:
    """Hash the fields that only an edit changes. A team's leaders are compared separately."""
    return digest_of(domain.own_content(record), ignored=["leader_ids"])


def digest_field(person: Volunteer | VolunteerChanges, name: str) -> bytes:
    """Hash one value. Of an ID document only the kind counts, as a key rotation rewrites it."""
    value = person["identity"]["kind"] if name == "identity" else person.get(name)
    return digest_of({name: value})


class Recorder:
    """The changes of one transaction.

    An edit to a record that the same import added is recorded as part of that addition.
    """

    def __init__(self, job: Document, context: Context, session: ClientSession) -> None:
        self._log = ChangeLog(job, context.store.database, session)
        self._job_id = job["_id"]
        self._lookups = context.store.undo_lookups
        self._session = session
        self._changed_new_ids: set[str] = set()
        self._leader_ids: set[str] = set()

    def note_people(self, people: Iterable[Volunteer]) -> None:
        for person in people:
            self._log.add(domain.PERSON, person["_id"], {"digest": digest_content(person)})

    def note_newcomer(self, planned_id: str, stored_id: str) -> None:
        """Note the result of ``add_newcomer``, unless it found somebody else's record."""
        if stored_id == planned_id:
            self._changed_new_ids.add(stored_id)

    def prepare_details(self, volunteer_ids: Collection[str]) -> None:
        """Load with one query what ``note_details`` needs for these people."""
        self._log.load((domain.PERSON, domain.DETAILS), volunteer_ids)

    def note_details(self, person: Volunteer, changes: VolunteerChanges) -> None:
        """Note changes before they are saved. An empty list stands for no earlier value."""
        if self._is_new(person["_id"]):
            return
        # Links to her deleted accounts are never undone, because exclusions from cases follow them.
        names = changes.keys() - {"former_account_ids"}  # safeguards follow her for good
        before = {name: [person.get(name)] if name in person else [] for name in names}
        if "organisation_id" in names:
            # Saving a move adds to ``former_homes``, although that is not among the changes.
            before["former_homes"] = [person.get("former_homes", [])]
        after: Document = {name: digest_field(changes, name) for name in names}
        after["_minutes"] = domain.count_minutes(person)
        after["_merges"] = domain.count_merges(person)
        self._log.update(domain.DETAILS, person["_id"], before, after)

    def note_member(self, person: Volunteer, team: Team, *, leads: bool) -> None:
        """Note that the person is about to join or lead the team. Pass both as they were before."""
        was_member = team["_id"] in person["team_ids"]
        led = person["_id"] in team["leader_ids"]
        if (was_member and (led or not leads)) or self._is_new(person["_id"]):
            return
        before = {"was_member": was_member, "led": led}
        after = {"team_id": team["_id"], "merges": domain.count_merges(person)}
        after |= {"leads": True} if leads else {}
        key = f"{team['_id']}/{person['_id']}"
        self._log.update(domain.MEMBERSHIP, person["_id"], before, after, key)

    def list_earlier_teams(self, person: Volunteer) -> list[str]:
        """Return the ids of her teams, without those into which this import has put her."""
        if not person["team_ids"] or self._log.find(domain.PERSON, person["_id"]):
            return []
        changes = {
            team_id: self._log.find(domain.MEMBERSHIP, f"{team_id}/{person['_id']}")
            for team_id in person["team_ids"]
        }
        return [
            key
            for key, change in changes.items()
            if not change or change["before"].get("was_member")
        ]

    def note_qualification(self, person: Volunteer, name: str, until: str | None) -> None:
        """Note a qualification before it is saved. ``held`` is [its expiry], or [] without it."""
        before = {"held": domain.read_attested(person, name)}
        after = {"_name": name, "held": [until], "_merges": domain.count_merges(person)}
        key = f"{person['_id']}/{id_from(name)}"
        self._log.update(domain.QUALIFICATION, person["_id"], before, after, key)

    def note_team(self, before: Team | None, after: Team) -> None:
        """Note a team that was created, or got leaders or a founding date."""
        self._leader_ids.update(after["leader_ids"])
        stamp = {"digest": digest_content(after), "leader_ids": after["leader_ids"]}
        if before is None:
            self._log.add(domain.TEAM, after["_id"], stamp)
        elif self._log.find(domain.TEAM, after["_id"]):
            self._log.update(domain.TEAM, after["_id"], {}, stamp)
        elif before.get("founded_on") != after.get("founded_on"):
            earlier = {"founded_on": [before["founded_on"]] if "founded_on" in before else []}
            stated = {"founded_on": after["founded_on"]}
            self._log.update(domain.TEAM_DATE, after["_id"], earlier, stated)

    def note_organisation(self, node: Organisation) -> None:
        key = f"{_MAX_DEPTH - len(split_path(node['path']))}/{node['_id']}"  # children first
        self._log.add(domain.ORGANISATION, node["_id"], {"digest": digest_content(node)}, key)

    def note_hours(self) -> None:
        """Note all of the import's hours as one change, since they are reversed together."""
        self._log.update(domain.HOURS, self._job_id, {}, {})

    def save(self) -> None:
        new_ids = self._changed_new_ids | set(filter(self._is_new, self._leader_ids))
        if new_ids:
            led = self._lookups.led_teams(new_ids, self._session)
            for key, person in self._lookups.people(new_ids, self._session).items():
                stamp = {"digest": digest_content(person), "led_ids": led.get(key, [])}
                self._log.update(domain.PERSON, key, {}, stamp)
        self._log.save()

    def _is_new(self, volunteer_id: str) -> bool:
        """Return whether this import added the person. If so, ``save`` will hash her again."""
        if self._log.find(domain.PERSON, volunteer_id):
            self._changed_new_ids.add(volunteer_id)
        return volunteer_id in self._changed_new_ids
