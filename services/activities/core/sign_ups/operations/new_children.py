"""Create the profiles of the children whom a volunteer names on the sign-up form.

A name is compared only with the children already linked to her. It therefore neither links an
existing profile, nor reveals one. Each replica is written ahead of the volunteers service's event,
in the transaction of the sign-up, so a refusal leaves no profile.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import families
from services.activities.core.sign_ups.domain.families import NewChild
from shared.contracts.activities import ChildAdded
from shared.contracts.volunteer_fields import MAX_LINKED_CHILDREN
from shared.ids import new_id
from shared.storage.outbox import outbox_entry
from shared.time.births import StatedAge, age_of
from shared.time.dates import ADULT_AGE


def find_or_create_children(
    children: Sequence[NewChild],
    guardian: VolunteerReplica,
    activity_id: str,
    context: Context,
    session: ClientSession,
) -> dict[str, str]:
    """Return the children's names by id. The caller must book the guardian, which locks her.

    Raises GuardianNotAdult, ChildAgeDiffers, TooManyNewChildren.
    """
    today = context.today
    if age_of(guardian, today).may_be_under(ADULT_AGE):
        raise families.GuardianNotAdult()
    linked = context.store.people.list_linked_children(guardian["_id"], session)
    names = {}
    for child in children:
        profile = families.find_own_child(child, linked, today)
        if profile is None:
            incomplete = sum(not row["birth_date"] for row in linked)
            if incomplete >= families.MAX_NEW_CHILDREN or len(linked) >= MAX_LINKED_CHILDREN:
                raise families.TooManyNewChildren(
                    limit=families.MAX_NEW_CHILDREN, total=MAX_LINKED_CHILDREN
                )
            profile = _create(child, guardian, activity_id, context, session)
            linked.append(profile)
        names[profile["_id"]] = profile["name"]
    return names


def _create(
    child: NewChild,
    guardian: VolunteerReplica,
    activity_id: str,
    context: Context,
    session: ClientSession,
) -> VolunteerReplica:
    child_id = new_id()
    age = StatedAge(years=child.age, on=context.today.isoformat())
    profile: VolunteerReplica = {
        "_id": child_id,
        "name": child.name,
        "stated_age": age,
        "guardian_ids": [guardian["_id"]],
        "organisation_id": guardian["organisation_id"],
        "organisation_path": guardian["organisation_path"],
        "number": "",
        "pinyin": [],
        "sex": "",
        "birth_date": "",
        "phone": None,
        "status": "active",
        "team_ids": [],
        "qualifications": [],
        "revision": 0,  # lower than that of the first event, which completes this replica
        "identified": False,
    }
    context.store.people.insert_if_missing({**profile, "volunteer_id": child_id}, session)
    data = {
        "volunteer_id": child_id,
        "name": child.name,
        "stated_age": age,
        "organisation_id": guardian["organisation_id"],
        "entered_by": guardian["_id"],
    }
    event = outbox_entry(ChildAdded, activity_id, data, at=context.clock())
    context.store.activities.add_events(activity_id, [event], session)
    return profile
