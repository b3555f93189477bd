"""Families in need, and the pairings that open a family's record to its helpers.

The two case types are declared together because each depends on the other: a pairing gives access
to its family, and follows the family's state. A family's ``has_children`` turns on the safeguards
of visitors.py in all of its pairings.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.duplicates import (
    FIRST_VALUES,
    check_duplicates,
    first_values_hash,
)
from services.registers.casework.families.cases.fields import (
    FIELDS,
    FORM_GROUPS,
    INTERVAL,
    NEXT_VISIT,
    last_seen_cell,
    update_last_seen,
)
from services.registers.casework.families.cases.helper_names import helper_cells
from services.registers.casework.families.cases.pairing_fields import (
    PAIRING_FIELDS,
    PAIRING_LAYOUT,
    team_options,
)
from services.registers.casework.families.cases.past_years import FAMILY_DATING, PAIRING_DATING
from services.registers.casework.families.cases.policy import (
    CHILD_RETENTION,
    LocalPolicy,
    county_paths,
    local_organisations,
    open_case,
)
from services.registers.casework.families.cases.regrants import check_has_merged_visitor, regrant
from services.registers.casework.families.cases.suspensions import (
    CONFIRM_VISITOR,
    drop_former_suspensions,
    list_suspended,
)
from services.registers.casework.families.cases.team_members import (
    CONFIRM_MEMBER,
    DECLINE_MEMBER,
    approve_present_members,
    is_whole_team,
    list_member_ids,
)
from services.registers.casework.families.cases.visitors import (
    GuardianConsentMissing,
    Visitor,
    VisitorsNotNamed,
    named_visitors,
)
from services.registers.casework.families.domain import (
    CHILD_TYPES,
    check_past,
    children_of,
    complete_people,
)
from services.registers.casework.families.store import list_visit_days
from services.registers.context import Context
from services.registers.core.case_forms.cases.options import reopen_transition
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import pairing_rows
from shared.cases import (
    SYSTEM,
    AboutChildren,
    AccessRules,
    Caller,
    CaseChange,
    CaseLink,
    CasePage,
    CaseRepository,
    CaseType,
    CaseView,
    Cell,
    Children,
    Layout,
    ListColumn,
    Record,
    Transition,
)
from shared.cases.indexes import WAITING_SINCE
from shared.cases.layout import by_urgency
from shared.cases.refusals import UnknownPerson
from shared.cases.repository import PAGE_SIZE
from shared.cases.schemas import REASON
from shared.pages import t
from shared.refusal import Conflict, Invalid
from shared.security.auth import Identity

VISITOR_FIELDS = ("phone", "address")
"""The masked fields that a paired volunteer may reveal."""
AGES_REVIEWED = "_ages_reviewed"
"""Set once a family's children include the people of unknown age."""


class AlreadyPaired(Conflict):
    zh = "双方已经结对（{number}），无需再次添加。"
    en = "They are already paired ({number})."


class HelperUnclear(Invalid):
    zh = "请填写一名志愿者，或选择一支服务队（可列明队员），二者选一。"
    en = "Enter either one volunteer, or a team and optionally its visiting members."


class PairedWithUnclear(Invalid):
    zh = "请选择一户家庭或一个村（社区），二者选一。"
    en = "Choose either a family or a village."


class TeamNotListed(Invalid):
    zh = "本县没有该服务队，或该服务队已解散。"
    en = "There is no such active team in your county."


class VisitsBeforePairing(AboutChildren):
    zh = "这一天之前，已有这次结对的走访：{zh_names}。请核对结对日期，或先作废这些走访。"
    en = (
        "This pairing has visits before that day: {en_names}. Check the date, or first void "
        "those visits."
    )


def visitable_pairings(holder_id: str | None, context: Context) -> list[CaseView]:
    """Return the pairings under which a volunteer may see the family and visit right now."""
    if holder_id is None:
        return []
    visitor = Visitor(holder_id, context)
    pairings = CaseRepository(PAIRINGS, context)
    return [
        pairing
        for where in visitor.pairing_filters()
        for pairing in pairings.iterate(where, by=SYSTEM)
        if pairing.has_content and not visitor.obstacle(pairing)
    ]


class FamilyPolicy(LocalPolicy):
    """Paired volunteers may also read. A higher level may add a family without gaining access."""

    def rules(self, caller: Caller) -> AccessRules:
        pairings = visitable_pairings(caller.holder_id, caller.context)
        ids = [pairing["family_id"] for pairing in pairings if pairing["family_id"]]
        return replace(super().rules(caller), read_only=[{"_id": {"$in": ids}}] if ids else [])

    def check_create(self, caller: Caller, record: Record) -> None:
        caller.must_reach("coordinator", record)

    def check_reveal(self, caller: Caller, record: Record, name: str) -> None:
        if name not in VISITOR_FIELDS:
            self.check_edit(caller, record)


class PairingPolicy(LocalPolicy):
    """Helpers read their current pairings. A pairing with a village may be made from above."""

    def rules(self, caller: Caller) -> AccessRules:
        holder_id = caller.holder_id
        own = Visitor(holder_id, caller.context).pairing_filters() if holder_id else []
        return replace(super().rules(caller), read_only=own)

    def related_people(self, caller: Caller, record: Record) -> list[str]:
        """Return those who may await a decision, and may live in another county."""
        if is_whole_team(record):
            return list_member_ids(record, caller.context)
        return list_suspended(record)


def _create_family(change: CaseChange) -> None:
    _validate_family(change)
    record = change.record
    families = CaseRepository.joining(change, FAMILIES)
    # This hash lets a repeated import recognise the family, even after edits.
    record[FIRST_VALUES] = first_values_hash(families, record, record["by"])


def _validate_family(change: CaseChange) -> None:
    record = change.record
    complete_people(record, change.today)
    check_past(record.get("seen_before"), change.today, "seen_before")
    count_children(change)
    update_last_seen(record)


def count_children(change: CaseChange) -> None:
    """Store the names and number of a family's children, and ``has_children``.

    ``head_was_child`` remembers that the main person counted as a child, so that deleting her age
    does not turn her into an adult.
    """
    record = change.record
    before = change.before
    # The family's record also holds its main person's details, so it stands for that person.
    if before and before in children_of(before, change.today):
        record["head_was_child"] = True
    record["children"] = [child["name"] for child in children_of(record, change.today)]
    record["child_count"] = len(record["children"])
    # A type of need such as "left_behind" implies a child, even if none is listed.
    record["has_children"] = bool(record["children"] or CHILD_TYPES.intersection(record["types"]))
    record[AGES_REVIEWED] = True


def _set_closing_day(change: CaseChange) -> None:
    change.record["closed_on"] = None if change.record["status"] == "open" else str(change.today)


def _save_family(change: CaseChange) -> None:
    _set_closing_day(change)
    if change.record["status"] == "open":
        # Concurrent creations conflict on the case number, so the later one repeats this check.
        check_duplicates(CaseRepository.joining(change, FAMILIES), change)
    update_pairings(change)


def update_pairings(change: CaseChange) -> None:
    """Pass a family's state on to its pairings."""
    if not change.before:  # a new family has no pairings yet
        return
    record = change.record
    pairings = CaseRepository.joining(change, PAIRINGS)

    def follow(pairing: CaseChange) -> None:
        pairing.record["has_children"] = record["has_children"]

    where = {"family_id": record["_id"], "status": "open"}
    for pairing in pairings.iterate(where, by=SYSTEM):
        if record["status"] != "open":
            pairings.apply(pairing["_id"], "end", by=SYSTEM)
        elif pairing["has_children"] != record["has_children"]:
            pairings.update(pairing["_id"], follow, by=SYSTEM)


def family_helpers(families: Sequence[Record], by: Identity, context: Context) -> dict[str, Cell]:
    """Name each family's current helpers, as far as the user may read their pairings."""
    where = {"family_id": {"$in": [family["_id"] for family in families]}, "status": "open"}
    pairings = [*CaseRepository(PAIRINGS, context).iterate(where, by=by)]
    cells = helper_cells(pairings, context)
    helpers = dict[str, list[str]]()
    for pairing in pairings:
        helpers.setdefault(pairing["family_id"], []).append(cells[pairing["_id"]].text)
    return {key: Cell(t("、", ", ").join(names)) for key, names in helpers.items()}


_LAST_SEEN_COLUMN = ListColumn("last_seen", value=last_seen_cell)
_NEXT_VISIT_COLUMN = ListColumn("next_due", (NEXT_VISIT.zh, NEXT_VISIT.en))
FAMILIES = CaseType(
    "family",
    ("家庭档案", "Families"),
    "families",
    confidential=True,
    number_prefix="家",
    policy=FamilyPolicy(),
    retention=replace(CHILD_RETENTION, destroyed_fields=(FIRST_VALUES,)),
    editable=True,
    fields=FIELDS,
    dating=FAMILY_DATING,
    list_fields=("name", "types", "children", "organisation_id"),
    layout=Layout(
        columns=(
            ListColumn("name", ("家庭", "Family")),
            "organisation_id",
            "types",
            "children",
            ListColumn("helpers", ("结对", "Paired with"), load=family_helpers),
            _LAST_SEEN_COLUMN,
            _NEXT_VISIT_COLUMN,
            "status",
        ),
        rank=by_urgency,
        heading=("name",),
        omitted=("child_count", "is_namesake"),
        badges=("types",),
        subtitle=("organisation_id",),
        lead=("needs",),
        form_groups=FORM_GROUPS,
    ),
    states={"open": ("帮扶中", "Supported"), "closed": ("已结案", "Closed")},
    transitions=(
        Transition(
            "close",
            "结案",
            "Close record",
            target="closed",
            inputs=(REASON,),
            description=(
                (
                    "这个家庭不再需要关爱帮扶的，请写明理由。"
                    "结案后，结对随之结束，尚未发放的慰问不再列入发放表。"
                ),
                (
                    "Say why this family needs no further care. Closing ends its pairings, and "
                    "takes its planned gifts off the distribution sheet."
                ),
            ),
        ),
        reopen_transition(sources=("closed",), role="coordinator"),
    ),
    deadlines=(NEXT_VISIT,),
    on_create=_create_family,
    on_edit=_validate_family,
    on_save=_save_family,
    description=(
        "为需要关爱的家庭建档，以便结对、走访和慰问。",
        "Keep a record of each family that needs care, for pairings, visits and gifts.",
    ),
)
FAMILY_LINK = {"family_id": CaseLink(FAMILIES, "/desk/families")}


def _create_pairing(change: CaseChange) -> None:
    """Give the pairing to the family's organisation, or to the caller's above the village."""
    record = change.record
    context = change.context
    if bool(record["family_id"]) == bool(record["village_id"]):
        raise PairedWithUnclear(field="family_id")
    if record["team_id"] not in (None, *dict(team_options(change.by, context))):
        raise TeamNotListed(field="team_id")
    if record["family_id"]:
        family = open_case(change, FAMILIES, "family_id")
        record["has_children"] = family["has_children"]
        record["every_days"] = record["every_days"] or family["every_days"]
        change.move_to(family["organisation_id"])
        # This write conflicts with a concurrent closure or a newly added child.
        CaseRepository.joining(change, FAMILIES).update(family["_id"], by=SYSTEM)
    else:
        record["has_children"] = False
        village = context.store.replicas.known_organisation(record["village_id"], "village_id")
        local = local_organisations(change.by, context)
        # A path lists ids from the top, so the last match is the nearest to the village.
        above = [key for key in village["path"].split("/") if key in local]
        change.move_to(above[-1] if above else village["_id"])
    update_last_seen(record)


def _save_pairing(change: CaseChange) -> None:
    drop_former_suspensions(change)
    _check_helpers(change)
    record = change.record
    check_past(record.get("started_on"), change.today, "started_on")
    if any(record.get(name) != change.before.get(name) for name in ("status", "started_on")):
        replace_fact_rows(change, pairing_rows(record, change.context.zone))


def _check_helpers(change: CaseChange) -> None:
    """Check a new or edited pairing. People who stay in it are checked at each access instead."""
    record = change.record
    context = change.context
    if change.transition:
        return
    record["every_days"] = record["every_days"] or INTERVAL.blank
    # ``visitors`` are named members of the team.
    is_one_volunteer = record["volunteer_id"] and not (record["team_id"] or record["visitors"])
    is_team = record["team_id"] and not record["volunteer_id"]
    if not (is_one_volunteer or is_team):
        raise HelperUnclear(field="volunteer_id")
    if record["has_children"] and not named_visitors(record):
        raise VisitorsNotNamed(field="visitors")
    paths = tuple(county_paths(change.by.paths("coordinator"), context))
    for field, volunteer_id in named_visitors(record).items():
        if volunteer_id in named_visitors(change.before).values():
            continue
        visitor = Visitor(volunteer_id, context)
        if not visitor.person.get("organisation_path", "").startswith(paths):
            raise UnknownPerson(field=field)
        if error := visitor.obstacle(record):
            raise error(field="guardian_consent" if error is GuardianConsentMissing else field)
    _check_not_paired(change)
    approve_present_members(change)


def _check_not_paired(change: CaseChange) -> None:
    record = change.record
    same = {name: record[name] for name in ("family_id", "village_id", "team_id", "status")}
    if record["volunteer_id"]:
        same["volunteer_id"] = {"$in": Visitor(record["volunteer_id"], change.context).ids}
    same["_id"] = {"$ne": record["_id"]}
    if other := CaseRepository.joining(change, PAIRINGS).find_one(same, by=change.principal):
        raise AlreadyPaired(number=other["number"])


def _find_visits(pairing: Record, context: Context, session: ClientSession | None) -> list[Record]:
    visits = list_visit_days(context.store.database, pairing["_id"], session)
    return [{"title": visit["number"], "day": visit["day"]} for visit in visits]


def _is_since_pairing(pairing: Record, visit: Record) -> bool:
    return bool(visit["day"] >= (pairing.get("started_on") or ""))


PAIRINGS = CaseType(
    "pairing",
    ("结对", "Pairings"),
    "pairings",
    description=(
        "为一户家庭或一个村（社区）安排志愿者或服务队。",
        "Pair a volunteer or a team with a family or a village.",
    ),
    confidential=True,
    number_prefix="结",
    policy=PairingPolicy(),
    retention=CHILD_RETENTION,
    editable=True,
    fields=PAIRING_FIELDS,
    dating=PAIRING_DATING,
    links=FAMILY_LINK,
    list_fields=("village_id", "volunteer_id", "last_seen"),
    layout=PAIRING_LAYOUT,
    states={"open": ("结对中", "Active"), "ended": ("已结束", "Ended")},
    transitions=(
        Transition(
            "end",
            "结束结对",
            "End pairing",
            target="ended",
            on_apply=_set_closing_day,
            inputs=(replace(REASON, required=False, minimum=0),),
            description=("请写明结束结对的理由。", "Say why the pairing ends."),
        ),
        Transition(
            "confirm_merged",
            "档案合并后确认结对",
            "Confirm after merge",
            guard=check_has_merged_visitor,
            on_apply=regrant,
        ),
        CONFIRM_VISITOR,
        CONFIRM_MEMBER,
        DECLINE_MEMBER,
    ),
    deadlines=(NEXT_VISIT,),
    children=(
        Children(
            _find_visits, VisitsBeforePairing, fits=_is_since_pairing, depends_on=("started_on",)
        ),
    ),
    on_create=_create_pairing,
    on_save=_save_pairing,
)


def families_to_visit(
    by: Identity,
    context: Context,
    cursor: str | None = None,
    limit: int = PAGE_SIZE,
    order: Literal["waiting", "due"] = "waiting",
) -> CasePage:
    """List the coordinator's own families, by default the longest unvisited first."""
    local = {"organisation_id": {"$in": local_organisations(by, context)}}
    return CaseRepository(FAMILIES, context).page(
        by=by,
        state="open",
        where={**local, WAITING_SINCE: {"$type": "date"}},
        order=order,
        cursor=cursor,
        limit=limit,
    )
