"""Organisers draft, publish, edit, cancel, close and void activities."""

from tests.simulation.feature import Feature
from tests.simulation.features.programme import build_shift, pick_host, publish

feature = Feature()


@feature.action(weight=4)
def publish_shift(county, turn):
    organiser, organisation = pick_host(county, turn)
    days = turn.pick("days", (3, 1, 10))
    turn.say(f"{organiser} publishes activity {county.step_number} for {organisation}")
    publish(county, organiser, organisation, shifts=[build_shift(county.from_now(days=days))])
