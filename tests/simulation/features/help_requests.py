"""People ask for help and report incidents, and the desks handle, hand over and export the cases.

Every text is private. Each open case must be listed for a member who may act on it. If there is
none, everyone who could appoint one must know that it waits, and nobody whom it excludes.
"""

import re

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS as INCIDENT_TYPE
from tests.simulation.cast import Person
from tests.simulation.county import Refused, Reply
from tests.simulation.feature import Feature, Turn
from tests.simulation.features import exclusions
from tests.simulation.features.desks import members, rescuers, seated_people
from tests.simulation.features.exclusions import DeskCases, access_to, handlers
from tests.simulation.features.field_values import today
from tests.simulation.violations import Violation, crash
from tests.support.pages import open_browser

feature = Feature(needs=("desks", "exclusions"))

_VISITOR = Person("a visitor of the public page", "", "", "")
_DANGERS = {"no danger": [], "violence": ["violence"], "a child in danger": ["minor"]}
_FROM_ABOVE = ("take_charge", "acknowledge")
_WEIGHTS = {
    **dict.fromkeys(("accept", "answer", "follow_up", "referral_reply", "close"), 6),
    **dict.fromkeys(("take_over", "decline_hand_over", "withdraw_hand_over", "extend"), 4),
    **dict.fromkeys(("exclude", "invite", "hand_over", "police_report", "safety_plan"), 3),
    **dict.fromkeys(("read_addition", "end_invitation", "cancel_police_report"), 4),
    **dict.fromkeys(("decide_review", "request_review", "acknowledge", "confirm_adviser"), 8),
    **dict.fromkeys(("take_charge", "mark_spam", "revoke_receipt"), 3),
    **dict.fromkeys(("void", "answer_now"), 2),
}


def _actors(county, case, transition):
    name, desks = transition.name if transition else "", handlers(county, case)
    everybody = [person for people in desks.values() for person in people]
    if name in ("take_over", "decline_hand_over"):
        receivers = members(county, case["offered_to"])
        return [row for row in receivers if not exclusions.is_excluded(county, case, row)]
    if name in _FROM_ABOVE:
        return everybody[::-1]
    advisers = [county.person(key) for key in access_to(county, case).advisers]
    return desks.get(case["organisation_id"], everybody) + advisers * (name in ("note", "attach"))


def _values(county, turn, actor, case, name):
    cases = REQUESTS if "channel" in case else INCIDENTS
    if name == "edit":
        if turn.chance("danger"):
            return {"dangers": _DANGERS[turn.pick("dangers", _DANGERS)]}
        return {"story" if cases is REQUESTS else "what": cases.text(county, actor, case["_id"])}
    inputs = {field.name for field in cases.type.transition(name).inputs}
    texts = inputs & {"text", "reason"} if name != "reply" else ()  # the sender reads a reply
    values = {key: cases.text(county, actor, case["_id"]) for key in texts}
    if name == "request_review" and turn.chance("outside body"):
        values["body"] = "市信访局"
    return values | ({"category": "family"} if name == "accept" else {})


_RULES = {
    "actors": _actors,
    "values": _values,
    "weights": _WEIGHTS,
    "may_read": exclusions.may_read,
    "suspects": exclusions.suspects,
}
REQUESTS = DeskCases(
    HELP_REQUESTS, "help-requests", noun="help request", page="/desk/requests", **_RULES
)
INCIDENTS = DeskCases(INCIDENT_TYPE, "incidents", noun="incident", page="/desk/incidents", **_RULES)
REQUESTS.declare(feature, 24, edit=1.5, consult=3, look=3)
INCIDENTS.declare(feature, 16, consult=3, look=2)


def _pick_danger(turn):
    return turn.pick("danger", _DANGERS) if turn.chance("in danger") else "no danger"


def _record_request(county, turn, actor, place):
    danger, is_petition = _pick_danger(turn), turn.chance("petition", 0.4)
    texts = {name: REQUESTS.text(county, actor) for name in ("story", "name", "address")}
    about = f"in {place} with {danger}{', as a petition' * is_petition}"
    fields = {"dangers": _DANGERS[danger], "petition": is_petition, "phone": "13700000000"}
    fields |= {"organisation_id": place.id, "channel": "phone", "category": "family"}
    fields |= {"sex": None, "safe_contact": None}
    return REQUESTS.report(county, turn, actor, about, **texts, **fields)


@feature.setup
def record_first_requests(county):
    mei, hill = county.person("Mei"), county.organisation("Hill Village")
    _record_request(county, Turn({"exclusion": "organisation", "excluded": hill.label}), mei, hill)
    petition = _record_request(county, Turn({"petition": "yes"}), mei, hill)
    county.call(county.person("Hill coordinator Sun"), f"POST help-requests/{petition.id}/accept")


@feature.action(weight=2.5)
def record_request(county, turn):
    actor = exclusions.pick_person(county, turn, "actor")
    _record_request(county, turn, actor, turn.pick("place", county.organisations))


@feature.action(weight=3)
def report_incident(county, turn):
    actor, danger = exclusions.pick_person(county, turn, "actor"), _pick_danger(turn)
    place = turn.pick("place", county.organisations)
    texts = {name: INCIDENTS.text(county, actor) for name in ("what", "persons")}
    fields = {"place_id": place.id, "dangers": _DANGERS[danger], "source": None}
    INCIDENTS.report(county, turn, actor, f"in {place} with {danger}", **texts, **fields)


def _post_public_form(county, fields):
    """Submit a form of /help, which shows the hotlines with a 503 where others answer 500."""
    county.system.clock.advance(seconds=1)
    browser = open_browser(county.system.clients["registers"].application, language="en")
    page = browser.post("/help", fields | {"command": f"form{county.step_number}"}, status="*")
    if page.status_int >= 500 and county.system.logged_errors:
        county.report(crash("the form /help", county.system.logged_errors.pop()))
    if page.status_int >= 400:
        raise Refused("/help", Reply(page.status_int, page.text))
    return page


@feature.action(weight=1.5)
def ask_on_public_page(county, turn):
    danger, fields, barred, phrase = _pick_danger(turn), {}, set(), ""
    if turn.chance("keep from"):
        named = exclusions.pick_person(county, turn, "excluded")
        fields, barred, phrase = exclusions.keep_from(county, named)
    story = REQUESTS.text(county, _VISITOR)
    fields |= {"story": story, "dangers": _DANGERS[danger]}
    turn.say(f"A visitor sends help request {county.step_number} with {danger}{phrase}")
    receipt = _post_public_form(county, fields).html.find(id="receipt").text
    case = REQUESTS.records(county, by="public")[-1]
    county.add(REQUESTS.name, case["_id"], receipt=receipt)
    REQUESTS.bind(county, case["_id"], [story])
    access_to(county, case).barred |= barred


@feature.action()
def add_with_receipt(county, turn):
    sent = [thing for thing in county.things(REQUESTS.name) if "receipt" in thing.facts]
    case, danger = turn.pick("request", sent), _pick_danger(turn)
    fields = {"form": "addition", "receipt": case.facts["receipt"], "dangers": _DANGERS[danger]}
    fields |= {"text": REQUESTS.text(county, _VISITOR, case.id)}
    turn.say(f"The holder of its receipt adds to {case}, with {danger}")
    page = _post_public_form(county, fields)
    if re.search(r"PRIVATE\d+X", page.text):
        county.report(Violation("Private", "a receipt shows the text of its request"))


@feature.action(weight=1.5)
def export_case(county, turn):
    cases, route = (INCIDENTS, "report") if turn.chance("incident") else (REQUESTS, "record")
    case = cases.pick(county, turn, cases.records(county))
    actor = turn.pick("actor", seated_people(county))
    turn.say(f"{actor} exports {cases.label(county, case)}")
    county.call(actor, f"POST {cases.path}/{case['_id']}/{route}", reason="申请保护令")


@feature.action()
def export_register(county, turn):
    actor, kind = turn.pick("actor", seated_people(county)), turn.pick("format", ("xlsx", "docx"))
    turn.say(f"{actor} exports the register of help requests")
    period = {"first_day": today(county, -300), "last_day": today(county)}
    county.call(actor, "POST help-requests/register", format=kind, reason="年度检查", **period)


@feature.action(weight=1.5)
def open_from_above(county, turn):
    cases = INCIDENTS if turn.chance("incident", 0.3) else REQUESTS
    case = cases.pick(county, turn, cases.records(county))
    actor = turn.pick("actor", seated_people(county))
    turn.say(f"{actor} gives a reason to open {cases.label(county, case)}")
    url, reason = f"{cases.path}/{case['_id']}", cases.text(county, actor, case["_id"])
    county.call(actor, f"POST {url}/request-access", reason=reason)
    county.call(actor, f"GET {url}")


def _list_unattended(county):
    """Return the open cases that no member of any desk may read."""
    return [
        case
        for cases in (REQUESTS, INCIDENTS)
        for case in cases.records(county, locked_at=None)
        if not cases.type.is_final(case["status"]) and not handlers(county, case)
    ]


def _desks_said_to_wait(county, person):
    """Return the ids of the desks at which the person's Today says that requests wait."""
    tasks = county.call(person, "GET today/registers")["items"]
    vacancies = [task for task in tasks if task["kind"] == "desk_vacancy"]
    return {task["subject_id"] for task in vacancies if task["urgency"] == "urgent"}


def _has_message_of_waiting(county, person):
    events = [row for row in county.bus.published if row["type"] == "registers.desk_vacated"]
    own = [row["data"] for row in events if row["data"]["volunteer_id"] == person.id]
    inbox = county.call(person, "GET messages?limit=200")["items"]
    is_delivered = any(message["kind"] == "desk_vacated" for message in inbox)
    return is_delivered and any(data["state"] != "empty" for data in own)


@feature.check
def unattended_cases_are_known_to_those_who_can_staff_a_desk(county):
    if not (unattended := _list_unattended(county)):
        return
    county.expire_tokens()  # they may be older than somebody's role
    for person in county.staff():
        if not ((identity := county.identity(person)) and identity.opens_powers):
            continue
        expected = {
            case["organisation_id"]
            for case in unattended
            if person in rescuers(county, case["organisation_id"])
            and not exclusions.is_excluded(county, case, person)
        }
        shown = _desks_said_to_wait(county, person)
        if expected - shown:
            kind = "a case that nobody can read gives no task to somebody who can staff a desk"
            yield Violation("No orphan", kind, str(person))
        if expected and not _has_message_of_waiting(county, person):
            kind = "a case that nobody can read sends no message to somebody who can staff a desk"
            yield Violation("No orphan", kind, str(person))
        if shown - expected:
            kind = "a task tells of waiting cases that its reader must not know of"
            yield Violation("Private", kind, str(person))
