"""Work reports, reported figures, registers and the office's annual archive.

Not lost: a submitted report keeps its text, and a typed paragraph stays until it is edited.
"""

from io import BytesIO

from PIL import Image

from services.registers.archiver import build
from services.registers.core.figures.cases.reported import REPORTED
from services.registers.reporting.logbooks.cases.catalogue import REGISTERS
from tests.simulation.county import Refused
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import people_where, pick_office
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature()


def _own_coordinators(county, organisation_id):
    """Return the coordinators of this very organisation, without those above it."""
    grant = {"organisation_id": organisation_id, "role": {"$ne": "organiser"}}
    return people_where(county, {"status": "active", "grants": {"$elemMatch": grant}})[::-1]


def _pick_own_office(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    return turn.pick("coordinator", _own_coordinators(county, organisation.id)), organisation


def _figure_readers(county, record, _transition):
    """Return who may handle a count of help seekers, or None for any other figure."""
    is_confidential = record["fact"] == "visits"
    return _own_coordinators(county, record["organisation_id"]) if is_confidential else None


FIGURES = Workflow(REPORTED, "reported", actors=_figure_readers)
FIGURES.declare(feature, weight=1)


@feature.action(weight=2)
def report_figure(county, turn):
    coordinator, organisation = _pick_own_office(county, turn)
    body = {"organisation_id": organisation.id, "fact": turn.pick("fact", ("consoled", "visits"))}
    body |= dict.fromkeys(("meaning", "is_total", "is_reduced"))
    FIGURES.create(county, turn, coordinator, f"for {organisation}", **body)


def _pick_report(county, turn, *, is_sent=False):
    """Choose a report that somebody has begun, and a coordinator of its organisation."""
    reports = [row for row in county.things("report") if bool(row.facts["sent"]) == is_sent]
    report = turn.pick("report", reports)
    return report, turn.pick("coordinator", _own_coordinators(county, report.facts["home_id"]))


def _url(report, part=""):
    return f"reports/{report.facts['year']}{part}?organisation_id={report.facts['home_id']}"


def _paragraphs(content):
    return [row["text"] for section in content["sections"] for row in section["paragraphs"]]


@feature.action()
def begin_report(county, turn):
    coordinator, organisation = _pick_own_office(county, turn)
    year = today(county)[:4]
    turn.say(f"{coordinator} titles the work report of {organisation}")
    url = f"reports/{year}?organisation_id={organisation.id}"
    county.call(coordinator, f"PATCH {url}", title="工作总结", annexes=["photos"])
    if url not in county.memory.labels:
        county.add("report", url, year=year, home_id=organisation.id, sent=[], typed=[], photos=[])


@feature.action(weight=2)
def add_section(county, turn):
    report, coordinator = _pick_report(county, turn)
    title, text = f"亮点{county.step_number}", f"第{county.step_number}段情况说明。"
    turn.say(f"{coordinator} adds a section with a paragraph to {report}")
    content = county.call(coordinator, f"POST {_url(report, '/sections')}", title=title)
    (name,) = (row["name"] for row in content["sections"] if row["title"] == title)
    county.call(coordinator, f"POST {_url(report, '/sentences')}", section=name, text=text)
    report.facts["typed"].append(text)


@feature.action()
def write_closing(county, turn):
    report, coordinator = _pick_report(county, turn)
    text = f"恳请支持第{county.step_number}项工作。"
    turn.say(f"{coordinator} writes the closing of {report}")
    county.call(coordinator, f"PATCH {_url(report)}", boxes={"closing": text})
    others = [typed for typed in report.facts["typed"] if not typed.startswith("恳请")]
    report.facts["typed"] = [*others, text]


@feature.action()
def tick_shortfalls(county, turn):
    report, coordinator = _pick_report(county, turn)
    turn.say(f"{coordinator} ticks the missed targets of {report}")
    names = [row["name"] for row in county.call(coordinator, f"GET {_url(report)}")["shortfalls"]]
    county.call(coordinator, f"PATCH {_url(report)}", shortfalls=names)


@feature.action()
def add_or_remove_photo(county, turn):
    report, coordinator = _pick_report(county, turn)
    if photos := report.facts["photos"]:
        turn.say(f"{coordinator} removes the photo from {report}")
        county.call(coordinator, f"DELETE {_url(report, f'/photos/{photos.pop()}')}")
        return
    turn.say(f"{coordinator} adds a photo to {report}")
    content, route = BytesIO(), f"POST {_url(report, '/photos')}"
    Image.new("RGB", (64, 48), "red").save(content, "JPEG")
    form = {"photo": (BytesIO(content.getvalue()), "photo.jpg")}
    if not (reply := county.send(coordinator, route, data=form)).ok:
        raise Refused(route, reply)
    photos.append(reply.data["photos"][-1]["photo_id"])


@feature.action()
def submit(county, turn):
    report, coordinator = _pick_report(county, turn)
    turn.say(f"{coordinator} submits {report}")
    county.call(coordinator, f"POST {_url(report, '/send')}")
    report.facts["sent"] = [_paragraphs(county.call(coordinator, f"GET {_url(report)}"))]


@feature.action(weight=0.7)
def withdraw(county, turn):
    report, coordinator = _pick_report(county, turn, is_sent=True)
    turn.say(f"{coordinator} withdraws {report}")
    county.call(coordinator, f"POST {_url(report, '/take-back')}")
    report.facts["sent"] = []


@feature.action(weight=2)
def read_report(county, turn):
    report, coordinator = _pick_report(county, turn, is_sent=turn.chance("submitted"))
    turn.say(f"{coordinator} reads {report}")
    paragraphs = _paragraphs(county.call(coordinator, f"GET {_url(report)}"))
    if not set(report.facts["typed"]) <= set(paragraphs):
        county.report(Violation("Not lost", "a work report loses a typed paragraph"))
    if report.facts["sent"] not in ([], [paragraphs]):
        county.report(Violation("Not lost", "a submitted work report changes"))


@feature.action(weight=2)
def read_register(county, turn):
    coordinator, organisation = _pick_own_office(county, turn)
    name = turn.pick("register", REGISTERS)
    in_full = bool(REGISTERS[name].unmasked_rows) and turn.chance("in full")
    turn.say(f"{coordinator} {'exports' if in_full else 'reads'} the {name} of {organisation}")
    query = f"?organisation_id={organisation.id}"
    if in_full:
        county.call(coordinator, f"POST registers/{name}/export{query}", reason="上级检查需要")
    else:
        daily = county.call(coordinator, f"GET registers/{name}{query}")
        if name == "activities":
            monthly = county.call(coordinator, f"GET registers/{name}{query}&duties=monthly")
            if _totals(monthly) != _totals(daily):
                county.report(Violation("Not lost", "a register by month has other totals"))


def _totals(register):
    names = REGISTERS["activities"].summed
    return [round(sum(row[name] or 0 for row in register["items"]), 2) for name in names]


@feature.action()
def save_layout(county, turn):
    coordinator, organisation = pick_office(county, turn)
    turn.say(f"{coordinator} saves layout {county.step_number} for the venues of {organisation}")
    columns = [{"name": REGISTERS["places"].columns[0].name, "title": "项目"}]
    body = {
        "organisation_id": organisation.id,
        "name": f"表{county.step_number}",
        "columns": columns,
    }
    layout_id = county.call(coordinator, "POST registers/places/layouts", **body)["layout_id"]
    county.add("layout", layout_id, home_id=organisation.id)


@feature.action(weight=0.5)
def delete_layout(county, turn):
    layout = turn.pick("layout", county.things("layout"))
    coordinator = turn.pick("coordinator", county.staff("coordinator", layout.facts["home_id"]))
    turn.say(f"{coordinator} deletes {layout}")
    county.call(coordinator, f"DELETE registers/layouts/{layout.id}")
    county.things("layout").remove(layout)


@feature.action(weight=0.5)
def archive_year(county, turn):
    """Request a package. Its builder is a process of its own, and is slow, so it seldom runs."""
    coordinator, organisation = pick_office(county, turn)
    is_built = turn.chance("built", 0.2)
    turn.say(f"{coordinator} requests archive {county.step_number} of {organisation}")
    body = {"organisation_id": organisation.id, "year": int(today(county)[:4])}
    body["fonds"] = f"J{county.organisations.index(organisation):03}"
    archive_id = county.call(coordinator, "POST archives", **body)["archive_id"]
    county.add("archive", archive_id, creator=coordinator.label)
    if is_built:
        build(county.system.contexts["registers"])
        if county.call(coordinator, f"GET archives/{archive_id}")["state"] == "failed":
            county.report(Violation("No crash", "an office archive fails to build"))


@feature.action(weight=0.5)
def delete_archive(county, turn):
    archive = turn.pick("archive", county.things("archive"))
    turn.say(f"{archive.facts['creator']} deletes {archive}")
    county.things("archive").remove(archive)
    county.call(county.person(archive.facts["creator"]), f"DELETE archives/{archive.id}")
