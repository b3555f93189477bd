"""Volunteers subscribe to their calendars, and end their links and kiosk codes.

Private: a calendar link stays dead once it is reset, its owner has a new password, or her account
has started a new generation.
"""

from tests.simulation.feature import Feature
from tests.simulation.features.picking import pick_subject
from tests.simulation.violations import Violation

feature = Feature(needs=["activities"])


def _secrets_of(county, person):
    """Return the values that a link must not outlast."""
    return person.password, county.profile(person).get("generation", 0)


@feature.action(weight=2)
def copy_calendar_link(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} copies calendar link {county.step_number}")
    key = county.call(person, "GET sign-ups/mine/calendar-link")["url"].partition("key=")[2]
    facts = {"key": key, "owner": person.label, "secrets": _secrets_of(county, person)}
    county.add("calendar link", f"calendar link {county.step_number}", **facts)


@feature.action(weight=0.5)
def reset_calendar_link(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} resets her calendar link")
    county.call(person, "DELETE sign-ups/mine/calendar-link")
    for link in county.things("calendar link"):
        if link.facts["owner"] == person.label:
            link.facts["is_reset"] = True


@feature.action(weight=0.3)
def end_kiosk_code(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} ends her kiosk code")
    county.call(person, "DELETE kiosks/own-code")


@feature.action(weight=2)
def fetch_calendar(county, turn):
    link = turn.pick("link", county.things("calendar link"))
    turn.say(f"A calendar fetches {link}")
    county.bus.settle()
    owner = county.person(link.facts["owner"])
    has_ended = link.facts.get("is_reset") or link.facts["secrets"] != _secrets_of(county, owner)
    path = f"/my/shifts/calendar.ics?key={link.facts['key']}"
    if county.system.clients["activities"].get(path).status_code == 200 and has_ended:
        county.report(Violation("Private", "an ended calendar link still works", str(link)))
