"""Registers that offices define.

Exact: a register's indicators equal the rows that were entered and still count. Not lost: a note
survives changes to its column. Private: an erased volunteer is in no row.
"""

from decimal import Decimal
from io import BytesIO

from tests.simulation.county import Refused
from tests.simulation.feature import Feature, NotApplicable, Turn
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import pick_office
from tests.simulation.features.uploads import Upload
from tests.simulation.laws.round_trip import export_rows, import_again
from tests.simulation.violations import Violation

feature = Feature()
_COLUMNS = [
    {"name": "名称"},
    {"name": "日期", "kind": "counting_date"},
    {"name": "面积", "kind": "number", "unit": "亩"},
    {"name": "联系人", "kind": "volunteer"},
    {"name": "备注"},
    {"name": "材料", "kind": "file"},
]
_AREA, _PERSON, _NOTE = "c3", "c4", "c5"
_NAMING_COLUMNS = {
    "a text": {"name": "名称"},
    "a volunteer": {"name": "名称", "kind": "volunteer"},
    "nothing": {"name": "名称", "kind": "choice", "choices": ["普法", "家教"]},
}
_OTHER_COLUMNS = [
    {"name": "日期", "kind": "counting_date"},
    {"name": "人数", "kind": "number", "unit": "人"},
    {"name": "场地", "kind": "choice", "choices": ["室内", "室外"]},
]


def _define(county, turn, actor, organisation):
    settings = {"title": f"基地{county.step_number}", "unit": "个", "levels": ["town", "village"]}
    settings |= {"counting": turn.pick("counting", ("stock", "amount")), "names_people": True}
    turn.say(f"{actor} defines a register for {organisation}")
    body = settings | {"organisation_id": organisation.id, "columns": _COLUMNS}
    created = county.call(actor, "POST custom-registers", **body)
    facts = {"settings": settings, "home": organisation.id, "indicators": created["indicators"]}
    county.add("register", created["custom_register_id"], **facts)


def _pick_register(county, turn):
    register = turn.pick("register", county.things("register"))
    return register, turn.pick("actor", county.staff("coordinator", register.facts["home"]))


def _path(row):
    return f"custom-registers/{row.facts['register']}/rows/{row.id}"


def _remember(county, row_id, register, organisation, values):
    facts = {"register": register.id, "home": organisation.id, "values": values, "counts": True}
    county.add("register row", row_id, **facts)


def _new_values(county, turn):
    day, step = today(county, -turn.pick("days ago", (0, 200, 400))), county.step_number
    return {"c1": f"基地{step}", "c2": day, _AREA: f"{step}.1"}


@feature.setup
def define_for_everyone(county):
    _define(county, Turn({}), county.administrator, county.organisations[0])


@feature.action(weight=0.5)
def define_register(county, turn):
    _define(county, turn, *pick_office(county, turn))


@feature.action(weight=4)
def add_row(county, turn):
    register = turn.pick("register", county.things("register"))
    (actor, organisation), values = pick_office(county, turn), _new_values(county, turn)
    values[_PERSON] = turn.pick("person", county.volunteers).id
    if turn.chance("with a note"):
        values[_NOTE] = f"备注{county.step_number}"
    turn.say(f"{actor} adds a row of {organisation} to {register}")
    sent = values | {"c6": {"name": "plan.txt", "content": "cGxhbg=="}}
    route = f"POST custom-registers/{register.id}/rows"
    row = county.call(actor, route, organisation_id=organisation.id, values=sent)
    _remember(county, row["custom_row_id"], register, organisation, values)


@feature.action()
def import_row(county, turn):
    register = turn.pick("register", county.things("register"))
    (actor, organisation), values = pick_office(county, turn), _new_values(county, turn)
    preview = turn.chance("preview", 0.3)
    turn.say(f"{actor} imports a row of {organisation} into {register}, twice")
    cells = dict(zip(("名称", "日期", "面积"), values.values(), strict=True))
    upload = Upload(f"custom-registers/{register.id}", organisation, [cells])
    upload.send(county, actor, preview=preview)
    if row := county.db.registers["custom_rows"].find_one({"title": values["c1"]}):
        _remember(county, row["_id"], register, organisation, values)
        upload.send(county, actor)


@feature.action(weight=3)
def change_row(county, turn):
    row = turn.pick("row", county.things("register row"))
    actor = turn.pick("actor", county.staff("coordinator", row.facts["home"]))
    step = turn.pick("step", ("edit", "end", "void", "reopen", "erase"))
    turn.say(f"{actor} chooses to {step} {row}")
    if step == "edit":
        shown = county.call(actor, f"GET {_path(row)}")["values"]
        changed = {_AREA: f"{county.step_number}.2"}
        county.call(actor, f"PATCH {_path(row)}", values={_PERSON: shown[_PERSON], **changed})
        row.facts["values"] |= changed
    elif step == "erase":
        county.call(actor, f"POST {_path(row)}/erase", columns=[_PERSON])
        row.facts["values"].pop(_PERSON, None)
    else:
        body = {"day": today(county)} if step == "end" else {}
        county.call(actor, f"POST {_path(row)}/{step}", **body)
        row.facts["counts"] = step == "reopen"


@feature.action(weight=1.5)
def change_definition(county, turn):
    register, actor = _pick_register(county, turn)
    step = turn.pick("step", ("rename", "hide", "delete", "retire", "reopen"))
    is_undone = step == "retire" and turn.chance("and restores it", 0.8)
    turn.say(f"{actor} changes {register}: {step}")
    path = f"custom-registers/{register.id}"
    if step in ("rename", "hide"):
        column = {"key": _NOTE, "name": f"备注{county.step_number}", "is_hidden": step == "hide"}
        county.call(actor, f"PUT {path}", columns=[column], **register.facts["settings"])
    else:
        is_deletion = step == "delete"
        county.call(
            actor, f"DELETE {path}/columns/{_NOTE}" if is_deletion else f"POST {path}/{step}"
        )
    if is_undone:
        county.call(actor, f"POST {path}/reopen")


@feature.action()
def import_export(county, turn):
    register, actor = _pick_register(county, turn)
    if not any(row.facts["register"] == register.id for row in county.things("register row")):
        raise NotApplicable
    turn.say(f"{actor} exports {register} and imports the file")
    county.bus.settle()
    home = county.organisation(county.current_organisation(register.facts["home"])["_id"])
    if lines := export_rows(county, actor, register.id):
        import_again(county, actor, home, register.id, lines, description="a register's export")


@feature.action()
def import_export_after_change(county, turn):
    """Take one row round in a register of its own, whose shape the other actions need not know."""
    actor = turn.pick("actor", county.staff("coordinator", county.organisations[0].id))
    naming = turn.pick("named by", _NAMING_COLUMNS)
    change = turn.pick("change", ("a correction", "a removed column", "an erasure", "an ending"))
    person = turn.pick("person", county.volunteers)
    is_typed = turn.chance("without row ids", 0.3) and change == "a removed column"
    turn.say(f"{actor} imports the export of a register named by {naming}, after {change}")
    home = county.organisations[0]
    register_id = _define_small(county, actor, naming, "amount" if is_typed else "stock")
    path = f"custom-registers/{register_id}"
    values = {"c1": person.id if naming == "a volunteer" else "普法", "c3": "30", "c4": "室内"}
    if change != "an ending":
        values["c2"] = today(county, -3)
    row = county.call(actor, f"POST {path}/rows", organisation_id=home.id, values=values)
    row_path = f"{path}/rows/{row['custom_row_id']}"
    [line] = export_rows(county, actor, register_id)
    if is_typed:
        line = {heading: cell for heading, cell in line.items() if "ID" not in heading}
    if change == "a correction":
        line["人数（人）"] = "35"
    elif change == "a removed column":
        settings = _small_settings(county, "amount" if is_typed else "stock")
        column = {"key": "c4", **_OTHER_COLUMNS[-1], "is_hidden": True}
        county.call(actor, f"PUT {path}", columns=[column], **settings)
    elif change == "an erasure":
        county.call(actor, f"POST {row_path}/erase", columns=["c1"])
    else:
        county.call(actor, f"POST {row_path}/end", day=today(county, -400))
    import_again(county, actor, home, register_id, [line], description=f"an export after {change}")
    county.call(actor, f"POST {path}/retire")


@feature.action(weight=0.5)
def define_from_file(county, turn):
    """Take a register's columns from a sheet in yuan, and import its row in the chosen unit."""
    home = county.organisations[0]
    actor = turn.pick("actor", county.staff("coordinator", home.id))
    expected = {"元": "850000", "万元": "85"}
    unit = turn.pick("unit", expected)
    turn.say(f"{actor} defines a register in {unit} from a file, and imports its row")
    sheet = f"工坊{county.step_number}号台账,\n单位：亩、元,\n名称,产值\n竹编坊,850000\n"
    form = {"organisation_id": home.id, "file": (BytesIO(sheet.encode()), "list.csv")}
    route = "POST custom-registers/uploads"
    if not (reply := county.send(actor, route, data=form)).ok:
        raise Refused(route, reply)
    body = reply.data["definition"]
    body["columns"][1]["unit"] = unit
    created = county.call(actor, "POST custom-registers", **body)
    path = f"custom-registers/{created['custom_register_id']}"
    job_id = created["import_id"]
    county.bus.settle()
    for question in county.call(actor, f"GET imports/{path}/{job_id}")["questions"]:
        choices = question["options"][0]["choices"]
        job_id = county.call(actor, f"POST imports/{path}/{job_id}/choices", choices=choices)["id"]
        county.bus.settle()
    county.call(actor, f"POST imports/{path}/{job_id}/decision")
    county.bus.settle()
    amounts = [row["values"]["c2"] for row in county.call(actor, f"GET {path}/rows")["items"]]
    if amounts != [expected[unit]]:
        county.report(Violation("Exact", "a register from a file has a wrong amount", str(amounts)))
    county.call(actor, f"POST {path}/retire")


def _small_settings(county, counting):
    settings = {"title": f"讲座{county.step_number}", "unit": "场", "levels": ["town", "village"]}
    return settings | {"counting": counting, "names_people": True}


def _define_small(county, actor, naming, counting):
    body = _small_settings(county, counting)
    body["organisation_id"] = county.organisations[0].id
    body["columns"] = [_NAMING_COLUMNS[naming], *_OTHER_COLUMNS]
    return county.call(actor, "POST custom-registers", **body)["custom_register_id"]


@feature.action(weight=3)
def read_register(county, turn):
    register, actor = _pick_register(county, turn)
    turn.say(f"{actor} reads {register} and its indicators")
    county.bus.settle()
    home, year = register.facts["home"], today(county)[:4]
    inside = county.db.volunteers["organisations"].distinct("_id", {"path": {"$regex": home}})
    rows = [
        row
        for row in county.things("register row")
        if row.facts["register"] == register.id and row.facts["home"] in inside
    ]
    listed = county.call(actor, f"GET custom-registers/{register.id}/rows?limit=200")["items"]
    shown = {row["custom_row_id"]: row["values"] for row in listed}
    for row in rows:
        _compare(county, row, shown.get(row.id))
    since = "" if register.facts["settings"]["counting"] == "stock" else year
    counted = [row.facts["values"] for row in rows if row.facts["counts"]]
    areas = [Decimal(values[_AREA]) for values in counted if values["c2"] >= since]
    figures = county.call(actor, f"GET figures/indicators?organisation_id={home}&year={year}")
    actual = {row["key"]: row["value"] or 0 for row in figures["items"]}
    for column, expected in (("rows", len(areas)), (_AREA, float(sum(areas)))):
        key = register.facts["indicators"][column]
        has_entries = county.db.registers["lines"].find_one({"what": "reported", "kind": key})
        if actual[key] != expected and not has_entries:
            detail = f"{column} of {register} is {actual[key]}, not {expected}."
            county.report(Violation("Exact", "a register has a wrong sum", detail))


def _compare(county, row, shown):
    entered = row.facts["values"]
    if shown is None or shown.get(_NOTE, entered.get(_NOTE)) != entered.get(_NOTE):
        county.report(Violation("Not lost", "a register's row or note is gone", row.label))
    elif _PERSON in entered:
        holder = county.holder(county.person(entered[_PERSON]))
        is_erased = county.profile(holder).get("closed") == "erased"
        if is_erased and shown[_PERSON]:
            county.report(Violation("Private", "a row links an erased volunteer", row.label))
        elif not is_erased and shown[_PERSON] != holder.id:
            county.report(Violation("Reversible", "a row links the wrong profile", row.label))
