"""Tasks that ask a coordinator to grant access again after duplicate profiles were merged.

A pairing, an adviser's invitation or a seat on a rights desk does not pass to the kept profile,
into which the duplicate was merged. For example, if the duplicate was paired with a family, a local
coordinator is asked to confirm the pairing for the kept profile.

``merged_ids`` are the duplicates' ids. Queries by SYSTEM only check whether anything matches; the
tasks are built from what the caller may read.
"""

from collections.abc import Iterator

from services.registers.casework.families.cases.families import PAIRINGS
from services.registers.casework.families.cases.policy import local_organisations
from services.registers.casework.families.cases.regrants import missing_regrants
from services.registers.casework.rights_desk.cases import members
from services.registers.casework.rights_desk.cases.policy import DeskPolicy
from services.registers.casework.rights_desk.cases.upkeep import desk_types
from services.registers.context import Context
from services.registers.core.figures.views.confidential_types import REGISTERED
from shared.cases import SYSTEM, Caller, CaseRepository, CaseType
from shared.cases.context import Filter
from shared.cases.display import format_title
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity
from shared.storage.mongo import Document

PAIRING = TaskKind(
    "merged_pairing",
    Bilingual("档案合并后待确认的结对", "Pairings to confirm after a merge"),
    "/desk/pairings",
    "heart",
)
ADVISER = TaskKind(
    "merged_adviser",
    Bilingual("档案合并后须重新邀请的协办人", "Advisers to invite again after a merge"),
    "/desk/requests",
    "shield-lock",
)
SEAT = TaskKind(
    "merged_seat",
    Bilingual("档案合并后须重新提名的权益岗成员", "Desk members to propose again after a merge"),
    members.URL,
    "shield-lock",
)


def list_regrant_tasks(by: Identity, *, context: Context) -> list[Task]:
    if not (merged_ids := context.store.merges.merged_ids()):
        return []
    advisers = (
        task for kind in desk_types() for task in _adviser_tasks(kind, merged_ids, by, context)
    )
    return [
        *PAIRING.shorten(_pairing_tasks(merged_ids, by, context)),
        *ADVISER.shorten(advisers),
        *SEAT.shorten(_seat_tasks(merged_ids, by, context)),
    ]


def _pairing_tasks(merged_ids: list[str], by: Identity, context: Context) -> Iterator[Task]:
    where: Filter = {
        "organisation_id": {"$in": local_organisations(by, context)},
        "status": "open",
        "$or": [{name: {"$in": merged_ids}} for name in ("volunteer_id", "visitors.volunteer_id")],
    }
    for pairing in CaseRepository(PAIRINGS, context).iterate(where, by=by):
        # Each row has a duplicate (``from_id``) whose kept profile cannot use the pairing yet.
        if missing := missing_regrants(pairing, context):
            yield PAIRING.task(
                pairing["_id"],
                t("重新确认结对：", "Confirm again: ") + format_title(PAIRINGS, pairing),
                *(_describe_merge(row["from_id"], context) for row in missing),
                href=f"{PAIRING.href}/{pairing['_id']}",
                urgency="soon",
            )


def _adviser_tasks(
    case_type: CaseType, merged_ids: list[str], by: Identity, context: Context
) -> Iterator[Task]:
    cases = CaseRepository(case_type, context)
    today = context.today.isoformat()
    where: Filter = {
        "advisers": {"$elemMatch": {"id": {"$in": merged_ids}, "until": {"$gte": today}}},
        "status": {"$in": [state for state in case_type.states if not case_type.is_final(state)]},
    }
    if not cases.exists(where, by=SYSTEM):
        return
    policy = DeskPolicy()
    caller = Caller(by, context, case_type.organisation)
    for case in cases.iterate(where, by=by):
        # Ask only the desk that handles the case, and not others who may read it.
        if not case.has_content or policy.tree(caller).handling(case) not in policy.desks(caller):
            continue
        invited = {row["id"] for row in case["advisers"] if row["until"] >= today}
        for key in sorted(invited.intersection(merged_ids)):
            if _get_kept(key, context)["_id"] not in invited:
                yield ADVISER.task(
                    case["_id"],
                    t("重新邀请协办人：", "Invite the adviser again: ")
                    + format_title(case_type, case),
                    _describe_merge(key, context),
                    href=f"{REGISTERED[case_type.name].url}/{case['_id']}",
                    urgency="soon",
                )


def _seat_tasks(merged_ids: list[str], by: Identity, context: Context) -> Iterator[Task]:
    seats = CaseRepository(members.DESK_MEMBERS, context)
    where: Filter = {"volunteer_id": {"$in": merged_ids}, "status": "active"}
    if not seats.exists(where, by=SYSTEM):
        return
    for seat in seats.iterate(where, by=by):
        kept = _get_kept(seat["volunteer_id"], context)
        desk_id = seat["organisation_id"]
        if not context.store.desks.is_appointed(kept["_id"], desk_id, None):
            href = f"{members.URL}/new?volunteer_id={kept['number']}&organisation_id={desk_id}"
            yield SEAT.task(
                seat["_id"],
                t("重新提名权益岗成员", "Propose the desk member again"),
                _describe_merge(seat["volunteer_id"], context),
                href=f"{members.URL}/{seat['_id']}",
                actions=[Action(t("提名", "Propose"), href)],
                urgency="soon",
            )


def _get_kept(merged_id: str, context: Context) -> Document:
    people = context.store.replicas
    kept_id = (people.person(merged_id) or {}).get("merged_into") or merged_id
    return people.person(kept_id) or {"_id": kept_id, "number": ""}


def _describe_merge(merged_id: str, context: Context) -> str:
    old = (context.store.replicas.person(merged_id) or {}).get("number", "")
    new = _get_kept(merged_id, context)["number"]
    return t(f"志愿者档案{old}已合并到{new}", f"Volunteer {old} was merged into {new}")
