"""Helpers that publish the example's activities, sign volunteers up and take the roll call.

The example is the fictional sample data that a trial installation starts with.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from itertools import cycle, islice

from deploy.demo.client import RequestFailed
from deploy.demo.waiting import wait_for
from deploy.example import county, programme
from deploy.example.api_client import ExampleClient
from deploy.example.programme import ExampleActivity
from deploy.example.report_records import SUMMARIES
from shared.json_types import JsonDict


class Rota:
    """A round-robin rota of volunteers that skips each activity's organiser."""

    def __init__(self) -> None:
        regular = {*programme.CARERS}
        self._rest = cycle(
            resident.name for resident in county.RESIDENTS if resident.name not in regular
        )

    def take(self, event: ExampleActivity) -> list[str]:
        """Return the next ``event.wanted`` volunteers."""
        organiser = county.IN_CHARGE[event.unit]
        return list(islice((name for name in self._rest if name != organiser), event.wanted))


def publish(cast: ExampleClient, event: ExampleActivity, starts: Sequence[datetime]) -> JsonDict:
    """Create and publish an activity with a shift at each of ``starts``."""
    activity = draft(cast, event, starts)
    return transition_activity(cast, activity["activity_id"], "publish", event)


def transition_activity(
    cast: ExampleClient, activity_id: str, step: str, event: ExampleActivity
) -> JsonDict:
    """Publish or close the activity as its organiser."""
    return cast.send(f"activities/{activity_id}/{step}", None, county.IN_CHARGE[event.unit])


def record_results(cast: ExampleClient, activity_id: str, event: ExampleActivity) -> None:
    """Record the activity's results and summary, which feed the work report."""
    body = {"guests": event.guests, "goods": {"宣传册": event.guests * 2}}
    organiser = county.IN_CHARGE[event.unit]
    cast.send(f"activities/{activity_id}/results", body, organiser, method="PUT")
    if summary := SUMMARIES.get(event.title):
        cast.send(
            f"activities/{activity_id}/summary", {"summary": summary}, organiser, method="PUT"
        )


def draft(cast: ExampleClient, event: ExampleActivity, starts: Sequence[datetime]) -> JsonDict:
    """Create the activity as a draft."""
    is_course = event.gives == "training"
    roles = [
        {"name": "学员" if is_course else "志愿者", "places": event.places, "gives": event.gives}
    ]
    about = programme.ABOUT_COURSE if is_course else programme.DESCRIPTIONS[event.kind]
    years = sorted({start.year for start in starts})
    belongs_to = [cast.plan_items.get((year, event.kind)) for year in years]
    belongs_to.append(cast.projects.get(event.kind))
    duration = timedelta(hours=event.hours)
    body = {
        "title": event.title,
        "kind": event.kind,
        "description": f"{about}\n请提前十分钟到场，结束后记得签退。",
        "risks": "注意交通安全和防滑；身体不适请及时告知负责人。",
        "bring": event.bring,
        "address": event.address,
        "organisation_id": cast.units[event.unit],
        "belongs_to": list(filter(None, belongs_to)),
        "place_id": cast.places.get(event.address),
        "qualifications": [event.needs] if event.needs else [],
        "course": {"qualification": programme.FIRST_AID, "share": 60, "months": 24}
        if is_course
        else None,
        "mode": "organiser_chooses" if event.chosen else "first_come",
        "shifts": [
            {"start": start.isoformat(), "end": (start + duration).isoformat(), "roles": roles}
            for start in starts
        ],
    }
    return cast.send("activities", body, county.IN_CHARGE[event.unit])


def sign_up(cast: ExampleClient, shift: JsonDict, names: Iterable[str]) -> list[JsonDict]:
    """Sign the named volunteers up for the shift and return their sign-ups."""
    path = f"shifts/{shift['shift_id']}/sign-ups"
    return cast.all(lambda name: cast.send(path, {}, name), names)


def roll_call(
    cast: ExampleClient, shift: JsonDict, action: str, rows: Sequence[JsonDict], organiser: str
) -> None:
    """Check the sign-ups "in" or "out" by roll call. Raises RequestFailed if any is rejected."""
    calls = [{"sign_up_id": row["sign_up_id"], "action": action} for row in rows]
    response = cast.send(f"shifts/{shift['shift_id']}/roll-call", {"rows": calls}, organiser)
    if refused := [row["reason"] for row in response["rows"] if row["outcome"] == "refused"]:
        raise RequestFailed(f"roll call: {refused[0]}")


def wait_for_credits(cast: ExampleClient, shift: JsonDict, people: int) -> None:
    """Wait for the shift's hours to be credited, so that they are dated before the clock moves."""
    journals, query = cast.databases.hours["journals"], {"shift_id": shift["shift_id"]}
    wait_for(lambda: journals.count_documents(query) >= people, "the hours of a shift")


def times_of(shift: JsonDict) -> tuple[datetime, datetime]:
    """Return the shift's start and end."""
    return datetime.fromisoformat(shift["start"]), datetime.fromisoformat(shift["end"])
