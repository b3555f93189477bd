"""Load what the rule in people/domain/opening.py needs to know about a listed record."""

from datetime import date

from pymongo.client_session import ClientSession

from services.volunteers.core.people.domain import opening
from services.volunteers.core.people.domain.opening import Obstacle, RecordFacts, Way
from services.volunteers.core.people.store.accesses import AccessLog
from services.volunteers.core.people.store.people import People
from services.volunteers.core.people.store.powers import Powers
from services.volunteers.core.records.domain.types import Volunteer


class ListedRecords:
    """The one place that every way into a listed record asks."""

    def __init__(self, people: People, powers: Powers, accesses: AccessLog) -> None:
        self._people = people
        self._powers = powers
        self._accesses = accesses

    def list_obstacles(
        self, record: Volunteer, way: Way, today: date, session: ClientSession | None = None
    ) -> set[Obstacle]:
        """Return the reasons why this way must not open the record. Without any, it may."""
        record_id = record["_id"]
        facts = RecordFacts(
            merged=[self._people.get(key, session) for key in record.get("merged_ids", ())],
            has_powers=bool(self._powers.filter_holders([record_id], session)),
            logged_actions=self._accesses.find_actions(
                record_id, opening.LOGGED_ACTIONS, session=session
            ),
        )
        return opening.list_obstacles(record, facts, way, today)
