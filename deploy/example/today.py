"""Create the example's upcoming activities and the shift that is in progress."""

from datetime import datetime

from deploy.example import county, programme
from deploy.example.cast import Cast, Plain
from deploy.example.course import announce_next
from deploy.example.holding import Turns, draft, publish, sign_up, times_of

_HERE = 4


def announce(cast: Cast, turns: Turns) -> None:
    """Publish the activities of the next two weeks."""
    for event in programme.AHEAD:
        activity = publish(cast, event, [cast.at(event.day, event.hour)])
        sign_up(cast, activity["shifts"][0], turns.take(event))
    announce_next(cast, turns)
    draft(cast, programme.DRAFT, [cast.at(programme.DRAFT.day, programme.DRAFT.hour)])


def open_station(cast: Cast, turns: Turns, now: datetime) -> Plain:
    """Return a shift that is under way, with some people checked in.

    The example's volunteer account is left out, to be free for the guided tour.
    """
    duty = programme.duty_at(now.hour)
    shift: Plain = publish(cast, duty, [cast.at(duty.day, duty.hour)])["shifts"][0]
    names = turns.take(duty)
    sign_up(cast, shift, names)
    cast.clock.move_to(times_of(shift)[0])
    code = cast.ask(f"shifts/{shift['shift_id']}/code", county.IN_CHARGE[duty.unit])
    cast.all(lambda name: cast.do("check-ins", {"token": code["url"]}, name), names[:_HERE])
    return shift
