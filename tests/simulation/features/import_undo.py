"""Coordinators import a list and undo it, sometimes after one of its people was used.

Undo restores: the records are as before, and the file imports again. The preview is the effect.
Not lost: a woman who was used or edited meanwhile stays.
"""

from tests.simulation.cast import Person
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import pick_office
from tests.simulation.features.profiles import new_phone
from tests.simulation.features.uploads import Upload
from tests.simulation.laws.undo import require_same
from tests.simulation.violations import Violation

feature = Feature()

_RECORDS = {
    "volunteers": ("people", "teams", "organisations"),
    "activities": ("activities", "organisations", "teams"),
    "hours": ("honours", "organisations", "teams"),
    "registers": ("places", "organisations", "teams"),
}
_STANDING = {"undone": {"$ne": True}, "import_undone": {"$ne": True}}
_NAME = "柳撤销"


def _read_records(county):
    records = {}
    for service, names in _RECORDS.items():
        for name in names:
            records[f"{service} {name}"] = {
                row["_id"]: {key: value for key, value in row.items() if value}
                for row in county.db.of(service)[name].find(_STANDING, {"outbox": 0, "commands": 0})
            }
    return records


def _build_row(county, kind, person):
    title = f"误导入{county.step_number}"
    number = person.number
    rows = {
        "volunteers": {"Name": _NAME, "Phone": new_phone(county), "Consent": "是"},
        "teams": {"Team": title, "Leaders": number},
        "organisations": {"Name": title, "Level": "unit"},
        "qualifications": {"Volunteer number": number, "资格": title, "有效期": "长期"},
        "honours": {
            "Volunteer number": number,
            "奖项": title,
            "日期": "2024",
            "颁发单位": "县妇联",
        },
        "places": {"名称": title, "类型": "妇女之家", "地址": "村口"},
        "activities": {"名称": title, "类型": "助老", "日期": today(county, 30)}
        | {"时间": "09:00-11:00", "志愿者人数": "3"},
    }
    return rows[kind]


def _undo(county, actor, path):
    """Preview and undo an import, and return the number of changes that stay."""
    county.call(actor, f"POST {path}/undo/preview")
    county.bus.settle()
    preview = county.call(actor, f"GET {path}/undo")
    county.call(actor, f"POST {path}/undo", preview_id=preview["id"])
    county.bus.settle()
    result = county.call(actor, f"GET {path}/undo")
    if (result["state"], result["counts"]) != ("done", preview["counts"]):
        kind = "the undo of an import differs from its preview"
        county.report(Violation("The preview is the effect", kind, f"{preview}, then {result}"))
    return sum(count["staying"] for count in result["counts"])


@feature.action(weight=3)
def import_and_undo(county, turn):
    actor, organisation = pick_office(county, turn)
    kinds = ("volunteers", "teams", "organisations", "qualifications", "honours", "places")
    kind = turn.pick("kind", (*kinds, "activities"))
    person = turn.pick("person", county.volunteers)
    actor = county.administrator if kind == "organisations" else actor
    turn.say(f"{actor} imports {kind} into {organisation}, naming {person}, and undoes that")
    upload = Upload(kind, organisation, [_build_row(county, kind, person)])
    county.bus.settle()
    is_merged = county.profile(person).get("merged_into") or county.profile(person).get(
        "merged_ids"
    )
    if is_merged and kind in ("teams", "qualifications"):
        return  # what a merged profile gains stays
    before = _read_records(county)
    for is_second in (False, True):
        job = upload.send(county, actor)
        if job["state"] != "done" or not job["accepted"]:
            if is_second:
                county.report(Violation("Round trip", f"{kind} are not imported after their undo"))
            return
        _undo(county, actor, f"imports/{kind}/{job['id']}")
        require_same(county, f"an import of {kind}", before, _read_records(county))


@feature.action(weight=2)
def undo_after_use(county, turn):
    coordinator, organisation = pick_office(county, turn)
    use = turn.pick("use", ("an edit", "an honour", "a death"))
    person = Person(f"Kept {county.step_number}", _NAME, "1969-04-02", organisation.label)
    person.phone = new_phone(county)
    turn.say(f"{coordinator} imports {person} into {organisation}, and undoes that after {use}")
    row = {"Name": person.name, "Birth date": person.born, "Phone": person.phone, "Consent": "是"}
    job = Upload("volunteers", organisation, [row]).send(county, coordinator)
    record = county.db.volunteers["people"].find_one({"imported.job_id": job["id"]})
    if record is None:
        return
    person.id = record["_id"]
    person.number = record["number"]
    county.people.append(person)
    if use == "an edit":
        county.call(coordinator, f"PATCH volunteers/{person.id}", skills=["手语"])
    elif use == "an honour":
        body = {"volunteer_id": person.id, "title": "最美志愿者", "date": today(county)}
        county.call(coordinator, "POST honours", **body)
    else:
        county.call(coordinator, f"POST volunteers/{person.id}/death")
    staying = _undo(county, coordinator, f"imports/volunteers/{job['id']}")
    if not staying or county.profile(person)["name"] != person.name:
        county.report(Violation("Not lost", f"an undo removes a woman after {use}"))
