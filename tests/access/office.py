"""A simulated county with a caller for each role and power, and a record of each kind."""

from dataclasses import dataclass, field
from io import BytesIO
from typing import Any, Literal

from PIL import Image

from services.volunteers.core.accounts.operations.tokens import issue_tokens
from services.volunteers.core.accounts.store.sessions import SMS
from services.volunteers.core.people.domain import evidence
from tests.integration.activities.duties.office import DUTY
from tests.simulation.cast import Person
from tests.simulation.county import County, Memory
from tests.simulation.feature import Turn, load_features
from tests.simulation.features.families import FAMILIES
from tests.simulation.features.field_values import generate, today
from tests.simulation.features.founding import register
from tests.simulation.features.help_requests import INCIDENTS, REQUESTS
from tests.simulation.features.pairings import PAIRINGS, SCREENINGS
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.system import System

Proof = Literal["password", "sms", "reset"]
"""How a session began: the password, an SMS code, or a password that was reset by such a code."""

_SETUPS = (
    *("founding", "teams", "desks", "families", "help_requests", "earlier_hours", "awards"),
    *("certificates", "committee", "indicators", "stars", "time_credits", "custom_registers"),
)
# The simulator's actions that leave a record. Each takes its first option, unless one is named.
_ACTIONS = (
    *("hours.serve_shift", "notices.object_to_hours", "corrections.dispute_entry"),
    *("corrections.submit_back_entry", "closing.log_past_activity", "closing.import_activities"),
    *("closing.archive_year", "certificates.issue_certificate", "certificates.print_certificates"),
    *("certificates.request_transfer", "time_credits.create_offer"),
    *("time_credits.reserve", "time_credits.give_credits", "time_credits.freeze"),
    *("recognition.record_honour", "recognition.record_training", "recognition.evaluate"),
    *("recognition.import_records", "rules.simulate_past", "extra_hours.serve_long_shift"),
    *("awards.nominate", "committee.add_member", "committee.record_duty", "families.give"),
    *("families.import_families", "help_requests.report_incident", "indicators.report_value"),
    *("plans.plan_item", "plans.open_venue", "plans.import_venue", "plan_texts.import_plan"),
    *("projects.issue_call", "projects.apply", "projects.start_project", "projects.record_expense"),
    *("reports.begin_report", "reports.add_or_remove_photo", "reports.save_layout"),
    *("reports.archive_year", "returns.send_notice", "kiosks.set_up_kiosk", "api_keys.create"),
    *("webhooks.add_endpoint", "first_day.invite", "directory.save_search"),
    *("moving_in.import_volunteer", "moving_in.import_village", "moving_in.import_team"),
    *("moving_in.import_qualification", "claims.enter_person", "claims.claim_by_document"),
    *("stars.import_hours", "stars.apply_for_star", "rosters.save_and_delete_view"),
    *("awards.bring_to_notice", "awards.object_to_nomination"),
    *("custom_registers.add_row", "custom_registers.import_row"),
    *("venues.define_type", "monitoring.monitor_indicator"),
    *("batches.leave_shift_unrecorded", "batches.submit_batch"),
    "bulletins.issue_bulletin",
    *("handovers.add_template", "handovers.hand_over"),
)
_CHOICES = {
    "custom_registers.add_row": {"organisation": "Hill Village", "person": "Mei"},
    "help_requests.report_incident": {"place": "Hill Village"},
    "returns.send_notice": {"audience": "village"},
    "pairings.pause": {"anybody": "yes"},
    "stars.import_hours": {"row": "250 hours in 2021"},
}
_NEWCOMERS = {
    "volunteer": "许清和",
    "organiser": "欧阳岚",
    "coordinator": "司徒静",
    "administrator": "东方慧",
    "outsider": "上官婉",
    "team leader": "诸葛敏",
    "in charge": "慕容雪",
    "guardian": "公孙丽",
    "desk seat": "夏侯琳",
    "adviser": "皇甫瑶",
    "helper": "尉迟萍",
}
_ROLES = (
    ("organiser", "organiser", "the county"),
    *((name, "coordinator", "the county") for name in ("coordinator", "desk seat")),
    *((name, "coordinator", "Hill Village") for name in ("coordinator", "desk seat")),
    ("administrator", "administrator", "the county"),
    ("outsider", "administrator", "West Town"),
)


@dataclass
class Office:
    """The county, its callers by column, and the records that requests name, by parameter.

    ``inputs`` replaces the generated query and body of the routes that it names.
    """

    county: County
    callers: dict[str, Person] = field(default_factory=dict)
    ids: dict[str, str] = field(default_factory=dict)
    inputs: dict[str, dict[str, Any]] = field(default_factory=dict)

    def token(self, caller: str, proof: Proof) -> str:
        """Return the access token that the volunteers service issues for this proof."""
        context, person = self.county.system.contexts["volunteers"], self.callers[caller]
        profile, now = self.county.profile(person), self.county.now
        if proof == "reset":
            profile |= evidence.add_step(profile, "reset", None, now)
        session_id = self.county.identity(person).session_id
        children = context.store.people.find_child_ids(profile)
        method = SMS if proof == "sms" else None
        return issue_tokens(profile, session_id, context, now, children, method=method).access_token

    def markers(self, caller: str) -> set[str]:
        """Return texts that identify other people, and the ids of confidential records."""
        own = self.callers.get(caller)
        people = [person for person in self.county.people if person is not own]
        details = {text for row in people for text in (row.name, row.phone, row.number)}
        cases = (FAMILIES, REQUESTS, INCIDENTS)
        case_ids = {row["_id"] for kind in cases for row in kind.records(self.county)}
        return details | case_ids | set(self.county.memory.private_texts)


def build_office(system: System) -> Office:
    """Fill an empty system. Nothing is random, so the matrix changes only with the product."""
    office, features = Office(County(system, Memory(), set())), load_features()
    county = office.county
    for name in _SETUPS:
        for setup in features[name].setups:
            setup(county)
            settle(county)
    _play(county, *_ACTIONS)
    office.ids["block_id"] = county.db.registers["plans"].find_one()["blocks"][-1]["id"]
    row = county.db.registers["custom_rows"].find_one()
    office.ids["attachment of custom_rows"] = row["c6"]["attachment_id"]
    county.post_page(
        county.administrator, "/office/front/news", {"title": "通知", "text": "周六活动"}
    )
    office.ids["report_photo_id"] = county.things("report")[0].facts["photos"][0]
    for step in (_add_callers, _give_powers, _hold_activity):
        step(office)
        county.expire_tokens()
        settle(county)
    return office


def _play(county: County, *names: str) -> None:
    actions = {row.name: row for feature in load_features().values() for row in feature.actions}
    for name in names:
        county.step_number += 1
        actions[name].run(county, Turn(dict(_CHOICES.get(name, {}))))
        settle(county)


def settle(county: County) -> None:
    county.bus.settle()
    for feature in load_features().values():
        for observer in feature.observers:
            observer(county)


def _add_callers(office: Office) -> None:
    county = office.county
    for index, (label, name) in enumerate(_NEWCOMERS.items()):
        born, phone = f"1981-04-{index + 1:02}", f"137555500{index:02}"
        person = Person(label, name, born, "Hill Village", phone=phone)
        register(county, person)
        county.people.append(person)
        office.callers[label] = person
    for label, role, place in _ROLES:
        grant = {"role": role, "organisation_id": county.organisation(place).id}
        county.call(
            county.administrator, "POST grants", volunteer_id=county.person(label).id, **grant
        )
    office.callers["owner"] = county.person("Mei")
    office.ids["volunteer_id"] = office.callers["owner"].id
    office.ids["guardian_id"] = office.callers["guardian"].id
    office.ids["organisation_id"] = county.organisation("Hill Village").id


def _give_powers(office: Office) -> None:
    county, callers = office.county, office.callers
    sun, hill = county.person("Hill coordinator Sun"), office.ids["organisation_id"]
    team = {
        "name": "晨光服务队",
        "organisation_id": hill,
        "leader_ids": [callers["team leader"].id],
    }
    office.ids["team_id"] = team_id = county.call(sun, "POST teams", **team)["team_id"]
    # The volunteer has all that a holder has in her own right, so only the power differs.
    for member in callers.values():
        county.call(sun, f"PUT teams/{team_id}/members/{member.id}")
    county.call(sun, f"GET volunteers/{callers['volunteer'].id}")
    praise = {"volunteer_ids": [callers["owner"].id], "title": "助老之星", "for_year": 2025}
    commendation = county.call(sun, "POST honours/commendations", **praise)
    office.ids["commendation_id"] = commendation["commendation_id"]

    child = Person(
        "child", "公孙朵", "2015-11-03", "Hill Village", guardian="guardian", phone="13755550099"
    )
    register(county, child)
    county.people.append(child)
    county.call(sun, f"POST volunteers/{child.id}/guardians", guardian_id=callers["guardian"].id)

    seat = {"volunteer_id": callers["desk seat"].id, "organisation_id": hill}
    seat_id = county.call(sun, "POST desk-members", **seat)["desk_member_id"]
    county.call(sun, f"POST desk-members/{seat_id}/confirm")
    invitation = {"adviser_id": callers["adviser"].id, "until": today(county, 30)}
    for kind in (REQUESTS, INCIDENTS):
        case = kind.records(county, organisation_id=hill)[0]
        office.ids[kind.type.collection] = case["_id"]
        body = generate(county, Turn({}), kind.type.transition("invite").inputs, invitation)
        county.call(sun, f"POST {kind.path}/{case['_id']}/invite", **body)
        kind.apply(county, Turn({}), sun, case, "attach")
        file = county.db.registers["case_files.files"].find_one(sort=[("$natural", -1)])
        office.ids[f"attachment of {kind.type.collection}"] = str(file["_id"])

    helper, family_id = callers["helper"], FAMILIES.records(county)[0]["_id"]
    check = {"organisation_id": hill, "checked_on": today(county)}
    SCREENINGS.create(county, Turn({}), sun, volunteer_id=helper.id, **check)
    pairing = {"volunteer_id": helper.id, "family_id": family_id, "guardian_consent": True}
    PAIRINGS.create(county, Turn({}), sun, **pairing)
    settle(county)
    _play(county, "visits.record_own_visit", "pairings.pause")


def _hold_activity(office: Office) -> None:
    """Publish an activity with a running shift, at which the owner is, and a coming one."""
    county, callers = office.county, office.callers
    sun, hill = county.person("Hill coordinator Sun"), county.organisation("Hill Village")
    shifts = [build_shift(county.from_now(minutes=10)), build_shift(county.from_now(days=3))]
    activity = publish(
        county, sun, hill, shifts=shifts, person_in_charge_id=callers["in charge"].id
    )
    running, coming = (shift["shift_id"] for shift in activity["shifts"])
    child_ids = [county.person("child").id]
    county.call(callers["guardian"], f"POST shifts/{coming}/sign-ups", child_ids=child_ids)
    county.call(callers["volunteer"], f"POST shifts/{coming}/sign-ups")
    for shift_id in (running, coming):
        county.call(callers["owner"], f"POST shifts/{shift_id}/sign-ups")
    county.wait_until(county.from_now(minutes=12))
    row = {"action": "in", "volunteer_id": callers["owner"].id}
    called = county.call(sun, f"POST shifts/{running}/roll-call", rows=[row])
    photo = BytesIO()
    Image.new("RGB", (64, 48)).save(photo, "JPEG")
    form = {"photo": (BytesIO(photo.getvalue()), "photo.jpg"), "about": "合影"}
    county.send(sun, f"POST activities/{activity['activity_id']}/photos", data=form)
    _staff_duty(office)
    sign_ups = county.db.activities["sign_ups"]
    office.ids |= {
        "activity_id": activity["activity_id"],
        "shift_id": running,
        "attendance_id": called["rows"][0]["attendance"]["attendance_id"],
        "sign_up_id": sign_ups.find_one({"shift_id": coming, "volunteer_id": row["volunteer_id"]})[
            "_id"
        ],
    }


def _staff_duty(office: Office) -> None:
    """Create a duty of the village, with the owner among its people and on leave for a day."""
    county, owner_id = office.county, office.callers["owner"].id
    sun, day = county.person("Hill coordinator Sun"), today(county)
    duty = DUTY | {"organisation_id": office.ids["organisation_id"]}
    duty_id = county.call(sun, "POST schedule/duties", **duty)["duty_id"]
    path = f"schedule/duties/{duty_id}"
    county.call(sun, f"POST {path}/people", volunteer_ids=[owner_id])
    leave = county.call(sun, f"POST {path}/leave", volunteer_id=owner_id, first_day=day)
    closure = county.call(sun, f"POST {path}/closures", first_day=today(county, 300))
    office.ids |= {"duty_id": duty_id, "leave_id": leave["leave_id"]}
    office.ids |= {"closure_id": closure["closure_id"]}
