"""Coordinators merge profiles, rightly or by mistake, and undo that.

Reversible and Not lost are checked around each step, by ``merge_trails``.
"""

from services.volunteers.core.people.views import has_closed_powers
from tests.simulation.feature import Feature, NotApplicable
from tests.simulation.features.merge_trails import following_merge, messages_follow_their_owner
from tests.simulation.features.picking import people_where, pick_coordinator, pick_subject

feature = Feature(is_change=True)

_MAX_MERGED = 4


def _candidates(county, turn):
    """Return the profiles that are not merged, usually without the erased and the deceased."""
    query = {} if turn.chance("even closed accounts", 0.1) else {"closed": None}
    return people_where(county, {"merged_into": None, **query})


def merge(county, turn, duplicate, survivor, manner=""):
    coordinator = pick_coordinator(county, turn, duplicate, survivor)
    turn.say(f"{coordinator} merges {duplicate} into {survivor}{manner}")
    body = {
        "into": survivor.id,
        "reason": "当面核对过证件",
        "documents_checked": True,
        "phone_checked": True,
    }
    with following_merge(county, duplicate, survivor):
        county.call(coordinator, f"POST volunteers/{duplicate.id}/merge", **body)
    if has_closed_powers(county.profile(survivor), county.system.contexts["volunteers"].store):
        # A colleague confirms her at once, so that she goes on using her powers.
        for colleague in county.staff("coordinator", county.profile(survivor)["organisation_id"]):
            if county.send(colleague, f"POST volunteers/{survivor.id}/vouch").ok:
                break
    county.expire_tokens()


@feature.action(weight=4)
def merge_duplicate(county, turn):
    people = _candidates(county, turn)
    women = [person.woman for person in people]
    duplicate = turn.pick("duplicate", [row for row in people[::-1] if women.count(row.woman) > 1])
    others = [row for row in people if row.woman == duplicate.woman and row is not duplicate]
    merge(county, turn, duplicate, turn.pick("survivor", others))


@feature.action(weight=3)
def merge_by_mistake(county, turn):
    if len(people_where(county, {"merged_into": {"$ne": None}})) >= _MAX_MERGED:
        raise NotApplicable  # or hardly anybody could sign in
    survivor = pick_subject(county, turn)
    others = [row for row in _candidates(county, turn) if row.woman != survivor.woman]
    others = [row for row in others if not row.role]
    namesakes = [row for row in others if row.name == survivor.name]
    duplicate = turn.pick("duplicate", others if turn.chance("any name") else namesakes or others)
    merge(county, turn, duplicate, survivor, " by mistake")


@feature.action(weight=6)
def undo_merge(county, turn):
    query = {"merged_into": {"$ne": None}}
    if not turn.chance("in any order", 0.1):
        query["merge_chain"] = {"$size": 1}
    duplicate = turn.pick("duplicate", people_where(county, query))
    coordinator = pick_coordinator(county, turn, duplicate, county.holder(duplicate))
    turn.say(f"{coordinator} undoes the merge of {duplicate}")
    with following_merge(county, duplicate):
        county.call(coordinator, f"POST volunteers/{duplicate.id}/unmerge", reason="不是同一个人")
    county.expire_tokens()


@feature.action(weight=0.3)
def mark_as_different(county, turn):
    first = turn.pick("first", county.volunteers)
    second = turn.pick("second", [row for row in county.volunteers if row is not first])
    coordinator = pick_coordinator(county, turn, first, second)
    turn.say(f"{coordinator} marks {first} and {second} as different people")
    county.call(coordinator, f"POST volunteers/{first.id}/not-duplicate", other_id=second.id)


feature.check(messages_follow_their_owner)
