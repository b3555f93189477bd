"""Coordinators record and import families, and give them gifts and once-only grants.

Only a family's own coordinators and its cleared visitors read it. Uploading again adds nothing.
"""

from collections import defaultdict
from dataclasses import replace
from datetime import date
from io import BytesIO
from random import Random
from zipfile import ZipFile

from deploy.county.people import identity_number
from services.registers.casework.families.cases import families as family_cases
from services.registers.casework.families.cases import gifts as gift_cases
from tests.simulation.feature import Feature, Turn
from tests.simulation.features import clearance, exclusions
from tests.simulation.features.clearance import is_local, local_coordinators
from tests.simulation.features.confidential import Confidential
from tests.simulation.features.help_requests import INCIDENTS, REQUESTS
from tests.simulation.features.uploads import Upload
from tests.simulation.laws.round_trip import upload_export
from tests.simulation.violations import Violation

feature = Feature()

_ID_NUMBERS = {
    woman: identity_number("330603", date(1965, 4, 2), "female", Random(woman))
    for woman in ("Aunt Li", "Aunt Qian", "Aunt Xu")
}
_CHILD = {"name": "小军", "age_group": "child"}
_UNSET = dict.fromkeys(("age_group", "sex"))
_REGISTERS = ("families", "children", "pairings", "visits", "gifts")


def _may_read_family(county, family, person):
    return is_local(county, family, person) or any(
        not clearance.obstacle(county, pairing, person)
        for pairing in clearance.pairings(county, family_id=family["_id"])
    )


def _may_read_name(county, family, person):
    """Add the readers of the cases to which a visitor's concern has taken it."""
    ids = [
        key for key, row in exclusions.all_access(county).items() if row.family_id == family["_id"]
    ]
    cases = [
        row for kind in (REQUESTS, INCIDENTS) for row in kind.records(county, _id={"$in": ids})
    ]
    return _may_read_family(county, family, person) or any(
        exclusions.may_read(county, case, person) for case in cases
    )


def _family_suspects(county, family):
    pairings = clearance.pairings(county, family_id=family["_id"])
    named = [person for row in pairings for person in clearance.named_visitors(county, row)]
    return [*named, *map(county.holder, named), *authors(county, family)]


def authors(county, record):
    return [person for person in county.people if person.id == record["by"]]


def _family_values(county, turn, actor, family, name):
    if name != "edit":
        return {"reason": FAMILIES.text(county, actor, family["_id"])} if name == "close" else {}
    if turn.chance("members"):
        return {"members": [] if family["has_children"] else [_CHILD]}
    return {"needs": FAMILIES.text(county, actor, family["_id"])}


FAMILIES = Confidential(
    family_cases.FAMILIES,
    "families",
    noun="family",
    page="/desk/families",
    actors=local_coordinators,
    values=_family_values,
    weights={"close": 1, "reopen": 4},
    may_read=_may_read_family,
    suspects=_family_suspects,
)
GIFTS = Confidential(
    gift_cases.GIFTS,
    "gifts",
    noun="gift",
    page="/desk/gifts",
    actors=local_coordinators,
    weights={"void": 1, "stop_repeat": 5, "allow_repeat": 4},
    waiting=("planned",),
    may_read=is_local,
    suspects=authors,
)
FAMILIES.declare(feature, 1, edit=2, consult=2, look=2)
GIFTS.declare(feature, 4, consult=1.5)


def _pick_place(county, turn):
    """Choose an organisation, and its own coordinator or sometimes one from above."""
    place = turn.pick("place", [row for row in county.organisations if row.level != "county"])
    staff = county.staff("coordinator", place.id)
    return place, turn.pick("actor", staff if turn.chance("from above", 0.3) else staff[:1])


def _add_family(county, turn):
    (place, actor), woman = _pick_place(county, turn), turn.pick("woman", [*_ID_NUMBERS, "a widow"])
    has_child = turn.chance("child")
    fields = {
        "organisation_id": place.id,
        "name": FAMILIES.text(county, actor, kind="name", rule=_may_read_name),
        "address": FAMILIES.text(county, actor, kind="address", rule=_may_read_name),
        "needs": FAMILIES.text(county, actor),
        "identity_number": _ID_NUMBERS.get(woman),
        "members": [_CHILD] * has_child,
    }
    about = f"for {woman}{' and a child' * has_child} in {place}"
    FAMILIES.create(
        county, turn, actor, about, types=["illness"], consent="self", **fields, **_UNSET
    )


@feature.setup
def add_first_families(county):
    _add_family(county, Turn({"place": "Hill Village", "child": "yes"}))
    _add_family(county, Turn({"place": "River Village"}))


@feature.action(weight=2)
def add_family(county, turn):
    _add_family(county, turn)


@feature.action(weight=4)
def give(county, turn):
    family = FAMILIES.pick(county, turn, FAMILIES.records(county))
    actor = turn.pick("actor", local_coordinators(county, family))
    kind = turn.pick("kind", ("gift", "parcel", "cancer", "cancer", "once"))
    fields = {"family_id": family["_id"], "kind": kind, "planned": turn.chance("planned", 0.6)}
    fields |= {"cash": 500, "occasion": "助学金", "goods": GIFTS.text(county, actor), "quantity": 1}
    about = f"({kind}{', planned' * fields['planned']}) for {FAMILIES.label(county, family)}"
    GIFTS.create(county, turn, actor, about, **fields)


@feature.action()
def export_register(county, turn):
    actor, name = turn.pick("actor", county.staff()), turn.pick("register", _REGISTERS)
    turn.say(f"{actor} exports the register of {name}")
    county.send(actor, f"GET registers/{name}")
    county.call(actor, f"POST registers/{name}/export", reason="年度检查")


@feature.action(weight=0.5)
def export_families(county, turn):
    place, actor = _pick_place(county, turn)
    turn.say(f"{actor} exports the families of {place}")
    route = f"POST families/export?organisation_id={place.id}"
    reply = county.send(actor, route, json={"reason": "更换系统"})
    if not reply.ok:
        return
    with ZipFile(BytesIO(reply.data)) as archive:
        for name in archive.namelist():
            if name.endswith("families.xlsx"):
                upload = Upload("families", place, [], archive.read(name))
                upload_export(county, actor, upload, "the export of families")


def _import(county, actor, upload, *, preview=False):
    """Import a file to its end, and return the job and the ids of the families that it added."""
    county.bus.settle()
    before = {row["_id"] for row in FAMILIES.records(county)}
    job = upload.send(county, actor, preview=preview)
    added = [row["_id"] for row in FAMILIES.records(county) if row["_id"] not in before]
    for family_id in added:
        county.add(FAMILIES.name, family_id, identity_number=None)
    return job, added


def _may_read_import(county, family, person):
    return person.id == family["by"] or _may_read_family(county, family, person)


@feature.action()
def import_families(county, turn):
    (place, actor), number = _pick_place(county, turn), county.step_number
    needs = FAMILIES.text(county, actor, rule=_may_read_import)
    head = {"户编号": "1", "姓名": f"李秀{number}", "家庭关系": "户主", "困难情况": needs}
    son = {"户编号": "1", "姓名": f"李小{number}", "家庭关系": "儿子"}
    upload = Upload("families", place, [head | {"困难类别": "重病", "consent": "本人同意"}, son])
    preview = turn.chance("preview")
    turn.say(f"{actor} imports family file {number} into {place}")
    job, added = _import(county, actor, upload, preview=preview)
    if added:
        FAMILIES.bind(county, added[0], [needs])
        county.add("family file", job["id"], upload=upload, actor=actor.label, family_id=added[0])


@feature.action(weight=1.5)
def import_again(county, turn):
    """Upload a file again, into the organisation that has its family now."""
    ids = [row["_id"] for row in FAMILIES.records(county, destroyed_at=None)]
    file = turn.pick(
        "file", [row for row in county.things("family file") if row.facts["family_id"] in ids]
    )
    actor, upload = county.person(file.facts["actor"]), file.facts["upload"]
    place = county.organisation(county.current_organisation(upload.organisation.id)["_id"])
    turn.say(f"{actor} uploads {file} again, into {place}")
    if _import(county, actor, replace(upload, organisation=place))[1]:
        when = "" if place.id == upload.organisation.id else " after a merger"
        county.report(Violation("Reversible", f"uploading families again{when} adds a family"))


@feature.check
def second_grants_are_decided(county):
    """Check that of a woman's equal once-only grants, all but one await or had a decision."""
    gifts = GIFTS.records(county, "planned", "given", kind={"$in": ["cancer", "once"]})
    numbers = {row.id: row.facts["identity_number"] for row in county.things(FAMILIES.name)}
    grants = defaultdict(list)
    for gift in gifts:
        grants[numbers[gift["family_id"]], gift["kind"]].append(gift)
    for (number, kind), equal in grants.items():
        if number and len(equal) > 1:
            ids = [key for key in numbers if numbers[key] == number]
            every = GIFTS.records(county, kind=kind, family_id={"$in": ids})
            if not any(row.get("repeat") or row.get("allow_repeat") for row in every):
                labels = ", ".join(GIFTS.label(county, row) for row in equal)
                yield Violation("Still true", "a once-only grant stands twice, undecided", labels)
