"""Create the example's upcoming activities and the shift that is in progress.

The example is the fictional sample data that a trial installation starts with.
"""

from datetime import datetime

from deploy.example import county, programme
from deploy.example.activity_steps import Rota, draft, publish, sign_up, times_of
from deploy.example.api_client import ExampleClient
from deploy.example.course import publish_next_course
from shared.json_types import JsonDict

_CHECKED_IN = 4


def publish_upcoming(cast: ExampleClient, turns: Rota) -> None:
    """Publish the activities of the next two weeks."""
    for event in programme.UPCOMING:
        activity = publish(cast, event, [cast.at(event.day, event.hour)])
        sign_up(cast, activity["shifts"][0], turns.take(event))
    publish_next_course(cast, turns)
    draft(cast, programme.DRAFT, [cast.at(programme.DRAFT.day, programme.DRAFT.hour)])


def start_current_shift(cast: ExampleClient, turns: Rota, now: datetime) -> JsonDict:
    """Return a shift that is under way, with some people checked in.

    The example's volunteer account is left out, to be free for the guided tour.
    """
    duty = programme.duty_at(now.hour)
    shift: JsonDict = publish(cast, duty, [cast.at(duty.day, duty.hour)])["shifts"][0]
    names = turns.take(duty)
    sign_up(cast, shift, names)
    cast.clock.move_to(times_of(shift)[0])
    code = cast.get(f"shifts/{shift['shift_id']}/code", county.IN_CHARGE[duty.unit])
    cast.all(lambda name: cast.send("check-ins", {"token": code["url"]}, name), names[:_CHECKED_IN])
    return shift
