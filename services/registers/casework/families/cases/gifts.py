"""Gifts and grants (慰问): cash and goods for one member of a family.

once_only.py detects a repeat: a second grant that a person may receive only once. A higher level
may decide on it without reading the gift, so those transitions need only ``Access.METADATA``.
"""

import secrets
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.families import FAMILIES, FAMILY_LINK
from services.registers.casework.families.cases.gift_fields import GIFT_FIELDS, GIFT_LAYOUT
from services.registers.casework.families.cases.once_only import (
    GRANT_HASH,
    ONCE_ONLY,
    allow_repeats,
    check_once_only,
    deciders,
    has_repeats,
    record_stop,
    take_repeats,
)
from services.registers.casework.families.cases.policy import (
    CHILD_RETENTION,
    DAY,
    VOID,
    CareEnded,
    LocalPolicy,
    local_organisations,
    open_case,
)
from services.registers.casework.families.domain import (
    Person,
    check_past,
    children_of,
    is_same_name,
    people_of,
)
from services.registers.context import Context
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import gift_rows
from shared.cases import (
    SYSTEM,
    Access,
    Caller,
    CaseChange,
    CaseRepository,
    CaseType,
    Record,
    Transition,
)
from shared.cases.refusals import ActionNotAllowed, FieldMissing
from shared.cases.schemas import REASON
from shared.conditions import Unmet
from shared.refusal import Conflict, Invalid, NotFound

_NOT_VOID = ("planned", "given")


class GiftEmpty(Invalid):
    zh = "请填写慰问金或物品。"
    en = "Enter an amount of cash or some goods."


class RecipientNotInFamily(Invalid):
    zh = "该家庭档案中没有此人，请先添加为家庭成员。"
    en = "This person is not in the family's record. Add them as a member first."


class RecipientNoLongerListed(Conflict):
    zh = "这位领取人已不在家庭档案中，请核实后再发放。"
    en = "The family's record no longer lists this recipient. Check why before you hand it over."


class GiftPolicy(LocalPolicy):
    read_role = "coordinator"

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        """Check that the caller may edit the record or, for a decision on a repeat, decide it.

        The level above decides on repeats for an organisation without a coordinator.
        """
        is_decision = name in ("stop_repeat", "allow_repeat")
        if not (is_decision and any(map(caller.is_person, deciders(record, caller.context)))):
            self.check_edit(caller, record)


def _create_gift(change: CaseChange) -> None:
    record = change.record
    gifts = CaseRepository.joining(change, GIFTS)
    change.move_to(open_case(change, FAMILIES, "family_id")["organisation_id"])
    if record["organisation_id"] not in local_organisations(change.by, change.context):
        raise ActionNotAllowed  # before any message could reveal the family's members
    _check_amounts(record)
    record["day"] = record["day"] or str(change.today)
    record["status"] = "planned" if record["planned"] else "given"
    family = CaseRepository.joining(change, FAMILIES).read_unmasked(record["family_id"], by=SYSTEM)
    person = _recipient(family, record["recipient"])
    record["recipient"] = person["name"]
    # On a gift, this says that the recipient herself is a child, which extends its retention.
    record["has_children"] = person in children_of(family, date.fromisoformat(record["day"]))
    # Names are encrypted, so earlier gifts are found by a keyed hash of the recipient's name.
    same = {**gifts.lookup_filter("name", person["name"]), "family_id": family["_id"]}
    earlier = gifts.find_one({**same, "locked_at": None}, by=SYSTEM)
    # One random id for all gifts to a person lets statistics count recipients without names.
    record["recipient_id"] = earlier["recipient_id"] if earlier else secrets.token_hex(12)
    if record["kind"] in ONCE_ONLY:
        check_once_only(gifts, change, person)


def _check_amounts(gift: Record) -> None:
    if gift["kind"] == "parcel":
        if not gift["quantity"]:
            raise FieldMissing(field="quantity")
    elif (gift["goods_value"] or gift["quantity"]) and not gift["goods"]:
        raise FieldMissing(field="goods")
    elif not (gift["cash"] or gift["goods"]):
        raise GiftEmpty(field="cash")


def _recipient(family: Record, name: str) -> Person:
    """Find the named member or, without a name, the family's main person, who comes first."""
    for _, person in people_of(family):
        if not name or is_same_name(name, person["name"]):
            return person
    raise RecipientNotInFamily(field="recipient")


def _stop_repeats(change: CaseChange) -> None:
    gifts = CaseRepository.joining(change, GIFTS)
    where = {"_id": {"$in": take_repeats(change)}, "status": {"$ne": "void"}, "locked_at": None}
    for gift in gifts.iterate(where, by=SYSTEM):
        gifts.apply(gift["_id"], "stop", by=SYSTEM)


def _gift_conditions(
    gift: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require a family that is still supported. A missing recipient may only have been renamed."""
    families = CaseRepository(FAMILIES, context, session)
    family = None
    with suppress(NotFound):  # retention may have destroyed its record
        family = families.read_unmasked(gift.get("family_id") or "", by=SYSTEM)
    if family is None or family["status"] != "open":
        yield Unmet(CareEnded())
    elif not any(is_same_name(gift["recipient"], row["name"]) for _, row in people_of(family)):
        yield Unmet(RecipientNoLongerListed(), blocks=False)


def _hand_over(change: CaseChange) -> None:
    change.record |= {"day": change.values.get("day") or str(change.today), "planned": False}


def _save_gift(change: CaseChange) -> None:
    record = change.record
    if record["status"] == "given":
        check_past(record["day"], change.today, "day")
    replace_fact_rows(change, gift_rows(record))


GIFTS = CaseType(
    "gift",
    ("慰问与救助", "Gifts and grants"),
    "gifts",
    noun=("慰问", "gift"),
    confidential=True,
    number_prefix="慰",
    policy=GiftPolicy(),
    retention=replace(CHILD_RETENTION, closed_in=("given",), destroyed_fields=(GRANT_HASH,)),
    fields=GIFT_FIELDS,
    links=FAMILY_LINK,
    list_fields=("recipient", "kind", "cash", "goods", "occasion", "day"),
    layout=GIFT_LAYOUT,
    states={
        "planned": ("待发放", "Planned"),
        "given": ("已发放", "Handed over"),
        "void": ("已作废", "Void"),
    },
    transitions=(
        Transition(
            "hand_over",
            "确认发放",
            "Mark as handed over",
            target="given",
            inputs=(DAY,),
            conditions=_gift_conditions,
            on_apply=_hand_over,
            description=(
                "慰问金或物品交到领取人手中后，在此确认。",
                "Confirm this once the recipient has the cash or goods.",
            ),
        ),
        Transition(
            "stop_repeat",
            "停发重复的救助",
            "Stop the second grant",
            sources=_NOT_VOID,
            when=has_repeats,
            access=Access.METADATA,
            on_apply=_stop_repeats,
        ),
        Transition(
            "allow_repeat",
            "不予停发",
            "Allow the second grant",
            sources=_NOT_VOID,
            when=has_repeats,
            access=Access.METADATA,
            inputs=(REASON,),
            on_apply=allow_repeats,
        ),
        Transition(
            "stop",
            "重复登记，停发",
            "Stopped as a second grant",
            target="void",
            sources=_NOT_VOID,
            role="system",
            stored_as="stopped",
            on_apply=record_stop,
        ),
        # Once the first grant is void, the later ones are no longer repeats of it.
        replace(VOID, sources=_NOT_VOID, on_apply=allow_repeats),
    ),
    on_create=_create_gift,
    on_save=_save_gift,
    description=(
        "记录送给家庭的慰问品和救助金。",
        "Record the gifts and grants that families receive.",
    ),
)
