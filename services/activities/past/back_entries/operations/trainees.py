"""Record who attended a class that has taken place.

The class is a course, and each trainee gets a sign-up with her attendance at each lesson. Her
training record, the registers and the 简报 then follow as for any course. Training earns no service
hours, so it needs neither a batch nor an approval.
"""

from collections.abc import Collection, Sequence

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import payloads
from services.activities.core.sign_ups.domain.intervals import record_whole_interval
from services.activities.core.sign_ups.domain.records import SignUpChanges
from services.activities.core.sign_ups.store.changes import Change, blank_sign_up
from services.activities.on_site.add_people.operations.lines import LineOutcome
from services.activities.past.back_entries.domain.lines import Problem
from services.activities.past.back_entries.domain.places import has_attendance
from services.activities.past.back_entries.operations.naming import (
    Naming,
    WrittenLine,
    explain_unidentified,
)
from services.activities.past.back_entries.operations.submission import LinesRefused
from shared.conditions import lifetime_conditions
from shared.ids import command_id, id_from
from shared.parsing.identity_numbers import redact
from shared.people.matching import PersonNotFound
from shared.refusal import Conflict, Forbidden, Invalid, Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import is_alone
from shared.storage.mongo import Document

_CHECK_IN_METHOD = "correction"
_MAX_ATTENDANCES = 1_500  # they are written in one transaction


class OwnTraining(Forbidden):
    zh = "本人的培训记录须由他人登记。请先跳过本人，保存后请另一位妇联干部在同一场次添加。"
    en = (
        "You cannot record your own training. Skip this line, and after saving ask a colleague "
        "to add you to the session."
    )


class OwnTrainingNeedsReason(Invalid):
    zh = "名单中有您本人，请在“说明”中写明理由。"
    en = "You are on this list yourself, so give a reason below."


class ListedOtherwise(Conflict):
    zh = "此人已是本场的服务人员，或已有报名记录。请跳过此人，如需更正请打开花名册。"
    en = "This person is already a helper here, or has a sign-up. Skip her, or correct the roster."


class TooManyTrainees(Invalid):
    zh = "{days}天的培训，一次最多登记{people}名学员。其余的请保存后再添加。"
    en = "For {days} days, record up to {people} trainees at a time. Add the others after saving."


def is_training_session(activity: Activity) -> bool:
    """Return whether the activity is one lesson, or a class that was logged afterwards."""
    shifts = activity["shifts"]
    is_entered_whole = len(shifts) == 1 or activity["published_at"] is None
    return is_entered_whole and bool(shifts) and lessons(activity) == shifts


class Trainees:
    """The written trainees of a session. Call ``insert`` in a transaction, then ``remember``.

    ``helpers`` are the outcomes of those who get hours instead. A 接龙 often lists them too, and
    they are then left out here. ``reason`` is needed if the caller is a trainee herself.
    """

    def __init__(
        self,
        written: Sequence[WrittenLine],
        activity: Activity,
        by: Identity,
        context: Context,
        *,
        helpers: Collection[LineOutcome] = (),
        reason: str = "",
    ) -> None:
        self._activity = activity
        self._by = by
        self._context = context
        self._reason = redact(reason.strip())
        shift_id = written[0].line.shift_id if written else ""
        self._naming = Naming(written, activity, shift_id, by, context, first_index=len(helpers))
        self.outcomes = self._naming.outcomes
        self.helper_keys = {
            key
            for key, outcome in self.outcomes.items()
            if any(_is_same_person(outcome, helper) for helper in helpers)
        }

    @property
    def people(self) -> dict[str, Document]:
        """The trainees who were identified, by id."""
        people = (row.person for key, row in self.outcomes.items() if key not in self.helper_keys)
        return {person["_id"]: person for person in people if person}

    def find_problems(self) -> dict[str, Problem]:
        """Return why lines cannot be recorded, by their keys. Raises TooManyTrainees."""
        store = self._context.store
        shift_ids = [shift["shift_id"] for shift in self._activity["shifts"]]
        if len(self.people) > (limit := _MAX_ATTENDANCES // len(shift_ids)):
            raise TooManyTrainees(days=len(shift_ids), people=limit)
        rows = store.sign_ups.get_many(self._list_sign_up_ids()).values()
        statements = store.back_entries.list_statements(shift_ids)
        listed_ids = {
            *(
                statement["volunteer_id"]
                for statement in statements
                if statement["state"] in ("submitted", "approved")
            ),
            *(
                row["volunteer_id"]
                for row in rows
                if get_credit_type(row) != TRAINING or not has_attendance(row)
            ),
        }
        # Read the people again: a profile may have been merged since the names were looked up.
        stored = store.people.get_many(self.people)
        problems = {}
        for key, outcome in self.outcomes.items():
            if outcome.person is None:
                problems[key] = Problem(explain_unidentified(outcome))
            elif key not in self.helper_keys:
                person = dict(stored.get(outcome.person["_id"], outcome.person))
                if refusal := self._find_refusal(person, listed_ids):
                    problems[key] = Problem(refusal)
        return problems

    def _list_sign_up_ids(self) -> list[str]:
        shifts = self._activity["shifts"]
        return [id_from(shift["shift_id"], key) for shift in shifts for key in self.people]

    def _find_refusal(self, person: Document, listed_ids: Collection[str]) -> Refusal | None:
        activity = self._activity
        if person.get("merged_into") or person.get("closed") == "erased":
            return PersonNotFound(text=person["number"])
        if person["_id"] in listed_ids:
            return ListedOtherwise()
        if person["_id"] == self._by.volunteer_id:
            if not is_alone(self._by, activity["organisation_path"], self._context):
                return OwnTraining()
            if not self._reason:
                return OwnTrainingNeedsReason()
        day = activity["shifts"][-1]["start"].astimezone(self._context.zone).date()
        return next((unmet.reason for unmet in lifetime_conditions(person, str(day))), None)

    def insert(self, session: ClientSession) -> None:
        """Store each trainee's attendance, unless she has it already. Raises LinesRefused."""
        store = self._context.store
        store.back_entries.lock_people(self.people, session)
        # With the locks held, plain reads see every earlier write about these people.
        if problems := self.find_problems():
            raise LinesRefused(problems)
        self._naming.register(session, only=self.people)
        rows = store.sign_ups.list_by_ids(self._list_sign_up_ids(), session)
        new_ids = self.people.keys() - {row["volunteer_id"] for row in rows}
        people = store.people.get_many(new_ids, session)
        shifts = self._activity["shifts"]
        changes = [self._enrol(people[key], shift) for key in sorted(people) for shift in shifts]
        store.sign_ups.save_many(changes, session)
        store.sign_up_sync.recount([self._activity], session)

    def remember(self) -> None:
        self._naming.remember()

    def _enrol(self, person: VolunteerReplica, shift: Shift) -> Change:
        role = next(role for role in shift["roles"] if get_credit_type(role) == TRAINING)
        sign_up_id = id_from(shift["shift_id"], person["_id"])
        recorder = self._by.volunteer_id
        window = self._context.settings.window
        fields: SignUpChanges = {
            **payloads.fields_from_activity(self._activity, shift, role, window),
            **payloads.fields_from_volunteer(person),
            "status": "accepted",
            "queue": None,
            "marks": [],
            "signed_up_at": shift["start"],
            "signed_up_by": recorder,
            "reason": None,
            "first_in_at": shift["start"],
        }
        interval = record_whole_interval(
            id_from(command_id(), sign_up_id),
            shift["start"],
            shift["end"],
            _CHECK_IN_METHOD,
            recorder,
        )
        if person["_id"] == recorder:
            interval["reason"] = self._reason
        blank = blank_sign_up(sign_up_id, person)
        return Change(blank, fields, self._context.clock(), closed_interval=interval)


def _is_same_person(one: LineOutcome, other: LineOutcome) -> bool:
    """Compare by id. A new person who is on both lists has two ids, so compare her name."""
    if one.person is None or other.person is None:
        return False
    field = "name" if one.is_new and other.is_new else "_id"
    return bool(one.person[field] == other.person[field])
