"""List a person's powers for a coordinator, and the tasks of granting powers again.

Merging duplicate profiles does not pass powers on. If the duplicate led a team, for example, the
coordinator's Today page gets a task to appoint a leader.
"""

from collections.abc import Iterator
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.core.organisations.views import get_by_ids
from services.volunteers.core.people.domain.attributes import is_minor
from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.people.store.powers import list_desk_seats
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.roles.views import list_remaining_powers
from services.volunteers.store import Store
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import ROLE_NAMES_ZH, Identity
from shared.storage.powers import HeldPower

TEAM_LEADER = TaskKind(
    "team_leader",
    Bilingual("需要新队长的服务队", "Teams that need a leader"),
    "/office/teams",
    "people",
)
DESK_FACTOR = TaskKind(
    "desk_second_factor",
    Bilingual("未开启两步验证的权益岗成员", "Desk members without two-step verification"),
    "/desk/members",
    "key",
)
GUARDIAN = TaskKind(
    "merged_guardian",
    Bilingual("档案合并后待关联的监护人", "Guardians to link again after a merge"),
    "/office/people",
    "person-check",
)


class PowerView(TypedDict):
    kind: str
    label: str
    organisation_id: str | None
    organisation: str | None
    page: str | None


def list_power_views(
    person: Volunteer, language: str, actor: Identity, context: Context
) -> list[PowerView]:
    """Return a person's powers, with a link to manage each one that is in the actor's scope.

    If the person's own organisation is outside that scope, only the powers within it are listed.
    """
    held = list_remaining_powers(person, context.store, context.clock())
    organisations = get_by_ids(context.store, [row["organisation_id"] or "" for row in held])
    in_scope = {
        key for key, row in organisations.items() if actor.reaches("coordinator", row["path"])
    }
    is_managed = actor.reaches("coordinator", person["organisation_path"])
    views = []
    for power in held:
        key = power["organisation_id"]
        if is_managed or key in in_scope:
            organisation = organisations.get(key or "")
            views += [
                PowerView(
                    kind=power["kind"],
                    label=label.en if language == "en" else label.zh,
                    organisation_id=key,
                    organisation=organisation["name"] if organisation else None,
                    page=(power["page"] or None) if key is None or key in in_scope else None,
                )
                for label in _list_labels(power, person)
            ]
    return views


def _list_labels(power: HeldPower, person: Volunteer) -> list[Bilingual]:
    """Return the power's label, or the name of each role that is held in its organisation."""
    if power["kind"] != "role":
        return [Bilingual(power["zh"], power["en"])]
    return [
        Bilingual(ROLE_NAMES_ZH[grant["role"]], grant["role"].capitalize())
        for grant in person["grants"]
        if grant["organisation_id"] == power["organisation_id"]
    ]


def list_desk_factor_tasks(by: Identity, *, context: Context) -> list[Task]:
    """List the members whom the security baseline locks out of desks in the caller's scope.

    A desk (权益岗) handles confidential help requests, and a seat is one person's membership of
    it. The baseline is an optional, stricter configuration that requires two-step verification. A
    task is urgent if no member of its desk has that.
    """
    if not context.settings.baseline:
        return []
    seats = list_desk_seats(context.store.database)
    open_ids = {seat.organisation_id for seat in seats if seat.has_second_factor}
    locked = [seat for seat in seats if not seat.has_second_factor]
    organisations = get_by_ids(context.store, [seat.organisation_id for seat in locked])
    return DESK_FACTOR.shorten(
        DESK_FACTOR.task(
            f"{seat.organisation_id}:{seat.volunteer_id}",
            t(f"请{seat.name}开启两步验证", f"Ask {seat.name} to set up two-step verification"),
            organisation["name"],
            t("她开启两步验证后才能查看求助", "Until then this member cannot open help requests")
            if seat.organisation_id in open_ids
            else t("该权益岗目前无人能查看求助", "Nobody at this desk can open help requests"),
            href=DESK_FACTOR.href,
            urgency="soon" if seat.organisation_id in open_ids else "urgent",
        )
        for seat in locked
        if (organisation := organisations.get(seat.organisation_id))
        and by.reaches("coordinator", organisation["path"])
    )


def list_regrant_tasks(by: Identity, *, context: Context) -> list[Task]:
    """List the teams and children that a coordinator is asked to give a leader or guardian."""
    merged_ids = context.store.merges.merged_ids()
    return [
        *TEAM_LEADER.shorten(_team_tasks(merged_ids, by, context)),
        *GUARDIAN.shorten(_guardian_tasks(merged_ids, by, context)),
    ]


def _team_tasks(merged_ids: list[str], by: Identity, context: Context) -> Iterator[Task]:
    store = context.store
    for team in store.teams.list_needing_leader(by.paths("coordinator"), merged_ids):
        merged = [store.people.get(key) for key in team["leader_ids"] if key in merged_ids]
        # A merged leader needs no replacement if her kept profile leads the team too.
        gone = [row for row in merged if row.get("merged_into") not in team["leader_ids"]]
        if gone or not team["leader_ids"]:
            yield TEAM_LEADER.task(
                team["_id"],
                t(f"“{team['name']}”需要指定队长", f"Appoint a leader of {team['name']}"),
                *(_describe_merge(row, _get_kept(row, store)) for row in gone),
                href=f"{TEAM_LEADER.href}/{team['_id']}",
            )


def _guardian_tasks(merged_ids: list[str], by: Identity, context: Context) -> Iterator[Task]:
    """Yield a task for each guardian link that a merge of the child or guardian left behind."""
    store = context.store
    if not merged_ids:
        return
    for linked_child in store.people.find_links_of(merged_ids):
        child = _get_kept(linked_child, store)
        linked_ids = {link["guardian_id"] for link in child.get("guardian_links", ())}
        is_child_merged = child is not linked_child
        # A merged child needs no task if the kept profile has any guardian of its own.
        if (is_child_merged and linked_ids) or not is_minor(child, context.today):
            continue
        for link in linked_child["guardian_links"]:
            linked = store.people.get(link["guardian_id"])
            guardian = _get_kept(linked, store)
            can_link = all(
                row["status"] == "active" and by.reaches("coordinator", row["organisation_path"])
                for row in (child, guardian)
            )
            if can_link and guardian["_id"] not in linked_ids:
                merge = (linked_child, child) if is_child_merged else (linked, guardian)
                yield _guardian_task(child, guardian, _describe_merge(*merge))


def _guardian_task(child: Volunteer, guardian: Volunteer, detail: str) -> Task:
    href = f"/office/people/{child['_id']}/guardians"
    names = (guardian["name"], child["name"])
    question = t("已核实{}是{}的监护人？", "Have you checked that {} is {}'s guardian?")
    values = {"guardian_id": guardian["_id"]}
    return GUARDIAN.task(
        child["_id"],
        t(f"重新关联{child['name']}的监护人", f"Link {child['name']}'s guardian again"),
        detail,
        href=href,
        actions=[Action(t("关联", "Link"), href, values, question.format(*names))],
    )


def _get_kept(person: Volunteer, store: Store) -> Volunteer:
    kept_id = person.get("merged_into")
    return store.people.get(kept_id) if kept_id else person


def _describe_merge(duplicate: Volunteer, kept: Volunteer) -> str:
    old = get_own_number(duplicate)
    new = get_own_number(kept)
    return t(f"志愿者{old}已并入{new}", f"Volunteer {old} was merged into {new}")
