"""Activities as they are published, filled and held."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from itertools import cycle, islice

from deploy.demo.client import Unanswered
from deploy.demo.waiting import wait_for
from deploy.example import county, programme
from deploy.example.cast import Cast, Plain
from deploy.example.programme import Event


class Turns:
    """Whose turn it is to help: one after the other, but never who is in charge."""

    def __init__(self) -> None:
        regular = {*programme.CARERS}
        self._rest = cycle(one.name for one in county.RESIDENTS if one.name not in regular)

    def take(self, event: Event) -> list[str]:
        """As many as are wanted."""
        boss = county.IN_CHARGE[event.unit]
        return list(islice((name for name in self._rest if name != boss), event.wanted))


def publish(cast: Cast, event: Event, starts: Sequence[datetime]) -> Plain:
    """The activity, with a shift from each of ``starts``."""
    made = draft(cast, event, starts)
    return step(cast, made["activity_id"], "publish", event)


def step(cast: Cast, activity_id: str, step: str, event: Event) -> Plain:
    """Publish or close it, by who is in charge."""
    return cast.do(f"activities/{activity_id}/{step}", None, county.IN_CHARGE[event.unit])


def came_to(cast: Cast, activity_id: str, event: Event) -> None:
    """What its organiser counted: the year's report tells it."""
    body = {"guests": event.guests, "goods": {"宣传册": event.guests * 2}}
    boss = county.IN_CHARGE[event.unit]
    cast.do(f"activities/{activity_id}/results", body, boss, method="PUT")


def draft(cast: Cast, event: Event, starts: Sequence[datetime]) -> Plain:
    """It as a draft."""
    learns = event.gives == "training"
    places = [
        {"name": "学员" if learns else "志愿者", "places": event.places, "gives": event.gives}
    ]
    about = programme.ABOUT_COURSE if learns else programme.ABOUT[event.kind]
    years = sorted({start.year for start in starts})
    belongs_to = [cast.plan_items.get((year, event.kind)) for year in years]
    belongs_to.append(cast.projects.get(event.kind))
    lasts = timedelta(hours=event.hours)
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
        if learns
        else None,
        "mode": "organiser_chooses" if event.chosen else "first_come",
        "shifts": [
            {"start": one.isoformat(), "end": (one + lasts).isoformat(), "roles": places}
            for one in starts
        ],
    }
    return cast.do("activities", body, county.IN_CHARGE[event.unit])


def sign_up(cast: Cast, shift: Plain, names: Iterable[str]) -> list[Plain]:
    """Their sign-ups."""
    path = f"shifts/{shift['shift_id']}/sign-ups"
    return cast.all(lambda name: cast.do(path, {}, name), names)


def call(cast: Cast, shift: Plain, action: str, rows: Sequence[Plain], boss: str) -> None:
    """The organiser calls these sign-ups "in" or "out". Raises Unanswered when one is refused."""
    calls = [{"sign_up_id": one["sign_up_id"], "action": action} for one in rows]
    told = cast.do(f"shifts/{shift['shift_id']}/roll-call", {"rows": calls}, boss)
    if refused := [one["reason"] for one in told["rows"] if one["outcome"] == "refused"]:
        raise Unanswered(f"roll call: {refused[0]}")


def credited(cast: Cast, shift: Plain, people: int) -> None:
    """Wait until so many have their hours: they are credited on that day and not later."""
    journals, of_it = cast.databases.hours["journals"], {"shift_id": shift["shift_id"]}
    wait_for(lambda: journals.count_documents(of_it) >= people, "the hours of a shift")


def times_of(shift: Plain) -> tuple[datetime, datetime]:
    """Its start and its end."""
    return datetime.fromisoformat(shift["start"]), datetime.fromisoformat(shift["end"])
