"""Coordinators enter volunteers, and import volunteers, organisations, teams and qualifications.

Reversible: uploading again adds nothing. Not lost: a list that names a merged profile reaches the
profile that was kept. Still true: an import writes only confirmed rows.
"""

from shared.imports.choices import Choices
from tests.simulation.cast import Organisation, Person
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import organisations_where, pick_office
from tests.simulation.features.profiles import new_phone
from tests.simulation.features.uploads import Upload, upload_again, upload_first
from tests.simulation.laws.round_trip import upload_export
from tests.simulation.violations import Violation

feature = Feature()

_STRANGER = Person("", "周玉兰", "1971-09-14", "")


def _new_person(county, turn, organisation):
    """Invent a stranger, or a second profile of a woman who has one. She has no password yet."""
    model = turn.pick("like", county.volunteers) if turn.chance("a duplicate") else _STRANGER
    person = Person(f"Entry {county.step_number}", model.name, model.born, organisation.label)
    person.same_as, person.phone = model.woman, new_phone(county)
    return person


def _join(county, person, record_id):
    person.id = record_id
    person.number = county.profile(person)["number"]
    county.people.append(person)


@feature.action()
def enter_volunteer(county, turn):
    coordinator, organisation = pick_office(county, turn)
    person = _new_person(county, turn, organisation)
    turn.say(f"{coordinator} enters {person} ({person.name}) in {organisation}")
    body = person.registration() | {"organisation_id": organisation.id, "consent_version": "1"}
    del body["password"]
    _join(county, person, county.call(coordinator, "POST volunteers/enter", **body)["volunteer_id"])


@feature.action(weight=3)
def import_volunteer(county, turn):
    coordinator, organisation = pick_office(county, turn)
    person = _new_person(county, turn, organisation)
    row = {"Name": person.name, "Sex": "女", "Birth date": person.born, "Phone": person.phone}
    row |= {"Consent": "是", "Area of residence": "330603"}
    if turn.chance("without a document"):
        row |= {"Source": "旧系统", "Id": f"V{county.step_number}"}
        about = f"{person} ({person.name}) without a document"
    else:
        row |= {"Document": "护照" if person.same_as else "居民身份证"}
        row |= {"Document number": person.identity["number"]}
        about = f"{person} ({person.name})"
    upload = Upload("volunteers", organisation, [row])
    for record_id in upload_first(county, turn, coordinator, upload, about)[1]:
        _join(county, person, record_id)


@feature.action(weight=2)
def import_listed_person(county, turn):
    """Import a woman from a plain list, which gives only part of her birth date or none."""
    coordinator, organisation = pick_office(county, turn)
    person = _new_person(county, turn, organisation)
    born = person.born[: turn.pick("birth date", (0, len("YYYY"), len("YYYY-MM")))]
    row = {"Name": person.name, "Birth date": born, "Phone": person.phone, "Consent": "是"}
    upload, about = Upload("volunteers", organisation, [row]), f"{person} ({person.name}) by name"
    for record_id in upload_first(county, turn, coordinator, upload, about)[1]:
        _join(county, person, record_id)
        if county.profile(person)["birth_date"] != born:
            county.report(Violation("Not lost", "an imported birth date changes its precision"))


@feature.action()
def import_village(county, turn):
    town = turn.pick("town", organisations_where(county, {"level": "town"}))
    number = county.step_number
    village = Organisation(f"New village {number}", f"新{number}村妇联", "village", "", town.label)
    upload = Upload("organisations", town, [{"Name": village.name, "Level": "village"}])
    for record_id in upload_first(county, turn, county.administrator, upload, village.label)[1]:
        village.id = record_id
        county.organisations.append(village)


@feature.action(weight=2)
def import_team(county, turn):
    coordinator, organisation = pick_office(county, turn)
    person = turn.pick("member", county.volunteers)
    row = {"Team": f"第{county.step_number}服务队", "Members": person.number}
    upload, about = Upload("teams", organisation, [row]), f"a team with {person}"
    for team_id in upload_first(county, turn, coordinator, upload, about)[1]:
        county.add("team", team_id)
        if team_id not in county.profile(county.holder(person))["team_ids"]:
            county.report(Violation("Not lost", "an imported team lacks its member"))


@feature.action()
def import_ticked_teams(county, turn):
    """Import a list with a status column, and try to confirm it before answering."""
    coordinator, organisation = pick_office(county, turn)
    names = {status: f"第{county.step_number}{status}服务队" for status in ("在册", "筹备")}
    ticked, preview = turn.pick("status", names), turn.chance("preview")
    turn.say(f"{coordinator} imports the teams marked {ticked} into {organisation}")
    upload = Upload("teams", organisation, [{"Team": names[key], "现状": key} for key in names])
    teams, query = county.db.volunteers["teams"], {"name": {"$in": [*names.values()]}}
    if not preview:
        upload.start(county, coordinator)
    path = upload.start(county, coordinator, preview=True)
    county.send(coordinator, f"POST {path}/decision", json={"accept_valid": True})
    county.bus.settle()
    if teams.find_one(query):
        county.report(Violation("Still true", "an import writes before its proposal is answered"))
        return
    [proposal] = county.call(coordinator, f"GET {path}")["proposals"]
    answers = (tick["on" if f"“{ticked}”" in tick["zh"] else "off"] for tick in proposal["ticks"])
    choices = Choices.combine(Choices(**answer) for answer in answers).to_json()
    job = county.call(coordinator, f"POST {path}/choices", choices=choices)
    county.bus.settle()
    county.call(coordinator, f"POST imports/teams/{job['id']}/decision")
    county.bus.settle()
    for team in teams.find(query):
        county.add("team", team["_id"])
    if teams.distinct("name", query) != [names[ticked]]:
        county.report(Violation("Still true", "an import counts other rows than the ticked ones"))


@feature.action(weight=3)
def import_qualification(county, turn):
    person, key = turn.pick("person", county.volunteers), turn.pick("by", ("number", "phone"))
    profile, name = county.profile(person), f"资格{county.step_number}"
    row = {"Name": profile["name"], "Phone": profile["phone"] or ""}
    row = row if key == "phone" else {"Volunteer number": person.number}
    row |= {"Qualification": name, "Valid until": today(county, 90)}
    upload = Upload("qualifications", county.organisations[0], [row])
    about = f"a qualification for {person}, named by her {key},"
    job, _ = upload_first(county, turn, county.administrator, upload, about)
    holder = county.profile(county.holder(person))
    is_certain = key == "number" or (job["written"] and profile["phone"])
    if is_certain and holder["status"] == "active" and name not in holder["qualifications"]:
        kind = f"a qualification imported by {key} does not reach the volunteer"
        county.report(Violation("Not lost", kind, str(job["problems"])))


@feature.action(weight=5)
def upload_file_again(county, turn):
    upload_again(county, turn, "volunteers", "organisations", "teams")


@feature.action()
def import_directory_export(county, turn):
    coordinator, organisation = pick_office(county, turn)
    turn.say(f"{coordinator} exports the volunteers of {organisation} and imports the file")
    route = f"GET volunteers/export?organisation_id={organisation.id}&format=xlsx"
    upload = Upload("volunteers", organisation, [], county.call(coordinator, route))
    upload_export(county, coordinator, upload, "the directory's export")


@feature.action()
def import_national_export(county, turn):
    coordinator, organisation = pick_office(county, turn)
    kind = turn.pick("as", ("volunteers", "hours"))
    turn.say(f"{coordinator} exports the records of {organisation} and imports them as {kind}")
    county.bus.settle()
    period = f"from={today(county, -360)}&to={today(county)}"
    route = f"GET records/export?organisation_id={organisation.id}&{period}&format=xlsx"
    upload = Upload(kind, organisation, [], county.call(coordinator, route))
    upload_export(county, coordinator, upload, "the export of the five kinds of record")
