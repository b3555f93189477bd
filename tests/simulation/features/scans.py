"""A woman spends a day of back-to-back shifts at a venue, and scans as she comes and goes.

As intended: after each scan she is where she meant to be, and in the end she has the minutes that
she served. Copies agree: the kiosk's answer matches the roster.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import pairwise
from urllib.parse import urlsplit

from services.activities.on_site.offline_roll_call.operations.download import personal_codes
from tests.simulation.county import Refused
from tests.simulation.feature import Feature, NotApplicable, Turn
from tests.simulation.features.intentions import track
from tests.simulation.features.kiosks import add_kiosk, issue_code
from tests.simulation.features.ledger import next_time
from tests.simulation.features.plans import VENUES
from tests.simulation.features.programme import (
    Record,
    build_shift,
    find_sign_ups,
    pick_volunteer,
    publish,
)
from tests.simulation.violations import Violation
from tests.support.moments import START
from tests.support.pages import fields_of, parse_html

feature = Feature(needs=["rosters"])

_MINUTE = timedelta(minutes=1)
_GRACE = 15 * _MINUTE  # the default hour rules credit this much before a shift
_WAYS = ("kiosk code", "personal code", "shift's code")
_BREAKS = {"none": None, "early": (0.2, 0.4), "middle": (0.5, 0.7), "late": (0.7, 0.95)}


@dataclass
class _Stay:
    """A time that she really spends in a shift.

    ``departure`` is "scans", "forgets", "stays on" for the next shift, or "stays on unscanned".
    """

    row: Record
    start: datetime
    end: datetime
    departure: str = "scans"

    def __str__(self) -> str:
        start, end = (f"{at.astimezone(START.tzinfo):%H:%M}" for at in (self.start, self.end))
        return f"{start} to {end} ({self.departure})"


def _hall(county):
    """Return the kiosk of the county's hall. Both are set up on first use."""
    if not county.things("hall"):
        body = {"title": "妇女之家", "organisation_id": county.organisations[0].id}
        venue = VENUES.create(county, Turn({}), county.administrator, level=None, map=None, **body)
        county.bus.settle()
        county.things("hall").append(add_kiosk(county, county.administrator, venue.id))
    return county.things("hall")[0]


@feature.action(weight=2)
def plan_day(county, turn):
    person, gap = pick_volunteer(county, turn), turn.pick("gap", (0, 0, 45, 15, 120))
    is_split = turn.chance("two activities", 0.3)
    turn.say(
        f"{person} takes two shifts at the hall, {gap} minutes apart "
        f"(activity {county.step_number}{' and another' * is_split})"
    )
    start, place_id = next_time(county, 8) + 60 * _MINUTE, _hall(county).facts["place_id"]
    while find_sign_ups(county, "accepted", volunteer_id=person.id, start=start):
        start += timedelta(days=1)
    both = [build_shift(start, 3), build_shift(start + (180 + gap) * _MINUTE, 2)]
    for shifts in [both[:1], both[1:]] if is_split else [both]:
        host = (county.administrator, county.organisations[0])
        for shift in publish(county, *host, shifts=shifts, place_id=place_id)["shifts"]:
            with track(county, "signs up", [person]):
                county.call(person, f"POST shifts/{shift['shift_id']}/sign-ups")


@feature.action(weight=3)
def spend_day(county, turn):
    person, rows = _pick_day(county, turn)
    stays, way = _pick_stays(turn, rows), turn.pick("way", (*_WAYS, "codes in turn"))
    repeats = turn.chance("scans twice", 0.2)
    turn.say(
        f"{person} is at the hall from {', '.join(map(str, stays))}, "
        f"and uses the {way}{', twice at the kiosk' * repeats}"
    )
    scanner = _Scanner(county, person, [way] if way in _WAYS else [*_WAYS], repeats)
    for previous, stay in pairwise([None, *stays]):
        county.wait_until(stay.start)
        is_unscanned = previous and previous.departure == "stays on unscanned"
        if not is_unscanned and not scanner.scan(stay.row, _arrival(previous, stay)):
            return
        if stay.departure == "scans":
            county.wait_until(stay.end)
            if not scanner.scan(stay.row, ("stayed_out", "out") if is_unscanned else ("out",)):
                return
    county.wait_until(rows[-1]["closes_at"] + _MINUTE)
    _check_minutes(county, person, stays)


def _pick_day(county, turn):
    """Choose somebody whose next day has only shifts at the hall, which do not overlap."""
    if not county.things("hall") or not county.bus.is_idle:
        raise NotApplicable
    place_id = _hall(county).facts["place_id"]
    rows = find_sign_ups(county, "accepted", start={"$gt": county.from_now(hours=-24)})
    coming = [
        row
        for row in rows
        if row.activity.get("place_id") == place_id
        and row["opens_at"] > county.now
        and not (row.row.get("shows_code") or row["intervals"])
    ]
    first = turn.pick("sign-up", coming[:4])
    day = [
        row
        for row in rows
        if row["volunteer_id"] == first["volunteer_id"]
        and abs(row["start"] - first["start"]) < timedelta(hours=16)
    ]
    has_overlap = any(early["end"] > late["start"] for early, late in pairwise(day))
    if len(day) > 2 or has_overlap or any(row not in coming for row in day):
        raise NotApplicable
    return county.person(first["volunteer_id"]), day


def _pick_stays(turn, rows) -> list[_Stay]:
    """Choose her arrivals, departures and one break, which keeps within the daily check-ins."""
    attended = turn.pick("attends", ("all", "all", "all", "the first", "the last"))
    rows = {"the first": rows[:1], "the last": rows[-1:]}.get(attended, rows)
    stays: list[_Stay] = []
    for number, row in enumerate(rows, 1):
        start = row["start"] + turn.pick(f"arrival {number}", (0, -20, -5, 10)) * _MINUTE
        if stays and start < stays[-1].end + 3 * _MINUTE:
            start, stays[-1].departure = stays[-1].end, "stays on"
        if len(stays) < 2 and (shares := _BREAKS[turn.pick(f"break {number}", _BREAKS)]):
            leaves, returns = (row["start"] + (row["end"] - row["start"]) * at for at in shares)
            stays.append(_Stay(row, start, leaves))
            start = returns
        if turn.chance(f"forgets {number}", 0.3):
            stays.append(_Stay(row, start, row["end"], "forgets"))
        else:
            end = row["end"] + turn.pick(f"departure {number}", (0, -10, 5)) * _MINUTE
            stays.append(_Stay(row, start, max(end, start + 4 * _MINUTE)))
    for stay, following in pairwise(stays):
        is_seamless = stay.departure == "stays on" and stay.row["end"] == following.row["start"]
        if is_seamless and following.departure == "scans" and turn.chance("no scan between"):
            stay.departure = "stays on unscanned"
    return stays


def _arrival(previous: _Stay | None, stay: _Stay) -> tuple[str, ...]:
    """Return the answers that are true of an arrival, the most precise first."""
    if previous and previous.departure == "stays on":
        return ("continue", "next", "in")
    is_back = previous and previous.row is stay.row
    return ("in",) if is_back else ("next", "in", "continue")


class _Scanner:
    """Scans for one woman. She answers a question truthfully, and otherwise takes what is shown."""

    def __init__(self, county, person, ways: list[str], repeats: bool) -> None:
        self._county, self._person, self._ways, self._repeats = county, person, ways, repeats
        self._kiosk_code = issue_code(county, person, person)

    def scan(self, row: Record, answers: tuple[str, ...]) -> bool:
        """Scan, and return whether she is now where she meant to be."""
        way, refusal = self._ways.pop(0), ""
        self._ways.append(way)
        try:
            if way == "shift's code":
                self._scan_shift_code(row, answers)
            else:
                self._scan_at_kiosk(way, answers)
        except Refused as error:
            if error.reply.status in (401, 403) or "kiosk-paused" in error.reply.problem:
                raise
            refusal = f" ({error.reply.problem})"
        present, is_leaving = self._checked_in_to(), "out" in answers
        if not present if is_leaving else row.id in present:
            return True
        result = "checked in" if is_leaving else "in another shift" if present else "checked out"
        kind = f"a scan on {'leaving' if is_leaving else 'arriving'} leaves her {result}{refusal}"
        detail = f"{row}, by {way} at {self._county.now.astimezone(START.tzinfo):%H:%M}."
        self._county.report(Violation("As intended", kind, detail))
        return False

    def _checked_in_to(self) -> list[str]:
        query = {"volunteer_id": self._person.id, "open": {"$ne": None}}
        return self._county.db.activities["sign_ups"].distinct("_id", query)

    def _scan_at_kiosk(self, way: str, answers) -> None:
        county = self._county
        code = self._kiosk_code if way == "kiosk code" else self._personal_code()
        body = {"token": _hall(county).facts["token"], "code": code}
        for _ in range(1 + self._repeats):
            shown = county.call(None, "POST kiosks/scans", **body)
        offered = [row["choice"] for row in shown["choices"]]
        if choice := next((answer for answer in answers if answer in offered), None):
            shown = county.call(None, "POST kiosks/scans", choice=choice, **body)
        if (shown["action"] == "in") != bool(self._checked_in_to()):
            kind = f"a kiosk says {shown['action']}, and the roster does not"
            county.report(Violation("Copies agree", kind, f"{self._person}."))

    def _personal_code(self) -> str:
        """Return the content of the QR code, which the product serves only as an image."""
        context, key = self._county.system.contexts["activities"], self._person.id
        generation = context.store.generations.get(key)
        return personal_codes(context.settings).generate(key, context.today, generation)

    def _scan_shift_code(self, row: Record, answers) -> None:
        county = self._county
        code = county.call(county.administrator, f"GET shifts/{row['shift_id']}/code")
        path = urlsplit(code["url"]).path
        page = parse_html(county.read_page(self._person, path))
        forms = {}
        for form in page.select(f'form[action^="{path}/"]'):
            fields = {name: value for name, value in fields_of(form) if value and name != "csrf"}
            forms[fields.get("choice")] = (form["action"], fields)
        for choice in [answer for answer in (*answers, *forms) if answer in forms][:1]:
            county.post_page(self._person, *forms[choice])


def _minutes_served(stays: list[_Stay]) -> float:
    """Count the time that she was present during her shifts, each minute once."""
    total, counted_until = timedelta(), stays[0].start
    for previous, stay in pairwise([None, *stays]):
        start, end = stay.start, stay.end
        if previous and previous.departure.startswith("stays on"):
            start = previous.row["end"]
        if stay.departure.startswith("stays on"):
            end = stay.row["end"]
        start, end = (
            max(start, stay.row["start"] - _GRACE, counted_until),
            min(end, stay.row["end"]),
        )
        total, counted_until = total + max(end - start, timedelta()), end
    return total / _MINUTE


def _check_minutes(county, person, stays: list[_Stay]) -> None:
    """Compare under the default hour rules. Each stay may lose a minute to rounding."""
    has_own_rules = any(" POST rules" in text for text in county.writes)
    if has_own_rules or not stays[0].row.row.get("identified", True):
        return
    day = {"$gt": stays[0].start - timedelta(hours=8), "$lt": county.now}
    rows = find_sign_ups(county, volunteer_id=person.id, start=day)
    credited = sum(interval.get("credited", 0) for row in rows for interval in row["intervals"])
    served, last = _minutes_served(stays), stays[-1]
    # A return in a shift's last minutes also checks her in to the next, whether or not she stays.
    if last.start >= last.row["end"] - _GRACE and rows[-1].id != last.row.id:
        credited = min(credited, served)
    # A scan soon after the shift's end, without a check-out before it, counts as staying on.
    for previous, stay in pairwise(stays):
        away = stay.start - previous.end
        if previous.departure == "forgets" and away <= _GRACE and credited > served:
            credited = max(credited - away / _MINUTE, served)
    if abs(credited - served) > len(stays) + 1:
        kind = f"she is credited {'less' if credited < served else 'more'} than she served"
        detail = f"{person} has {credited} minutes for {served:.0f}: {', '.join(map(str, stays))}."
        county.report(Violation("As intended", kind, detail))
