"""A woman, or somebody else, leaves her name off shared lists or has it shown again."""

from collections.abc import Iterator

from shared.contracts.catalogue import SERVICES
from shared.replicas.left_off_names import LeftOffNames
from tests.simulation.county import County
from tests.simulation.feature import Feature, Turn
from tests.simulation.violations import Violation

feature = Feature()


@feature.action()
def choose_for_name(county: County, turn: Turn) -> None:
    person = turn.pick("person", county.volunteers)
    actor = person if turn.chance("herself", 0.5) else turn.pick("staff", county.staff("organiser"))
    is_left_off = turn.chance("left off", 0.7)
    turn.say(f"{actor} {'stops naming' if is_left_off else 'names'} {person} on shared lists")
    county.call(actor, f"PUT volunteers/{person.id}/name-choice", is_left_off=is_left_off)


@feature.check
def every_service_leaves_off_the_same_people(county: County) -> Iterator[Violation]:
    people = county.db.volunteers["people"]
    chosen_ids = set(people.distinct("_id", {"name_choice.is_left_off": True}))
    erased_ids = set(people.distinct("_id", {"closed": "erased"}))
    published = LeftOffNames(county.db.activities).load()
    for service in SERVICES:
        left_off = LeftOffNames(county.db.of(service)).load()
        ids = left_off.ids
        if (left_off.name_digests, left_off.erased_digests) != (
            published.name_digests,
            published.erased_digests,
        ):
            yield Violation("Copies agree", f"the {service} service hides other names", "")
        for key in chosen_ids - ids:
            kind = f"the {service} service would name someone whose name was left off"
            yield Violation("Private", kind, county.label_of(key))
        for key in ids - chosen_ids - erased_ids:
            kind = f"the {service} service leaves off a name without a choice on her record"
            yield Violation("Copies agree", kind, county.label_of(key))
