"""Many left-off women, and another service's copy of their lists."""

from collections.abc import Iterable

from shared.contracts.activities_names import LeftOffNamesChanged
from shared.contracts.envelope import Event
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.replicas.left_off_names import LeftOffNames
from shared.replicas.volunteers import replication_handler
from shared.storage.mongo import Db
from tests.integration.activities.harness import ActivitiesService

LEFT_OFF = {"revision": 1, "is_left_off": True}
NAMED_AGAIN = {"revision": 2, "is_left_off": False}


def make_names(number: int) -> list[str]:
    """Return up to 1,000 different names."""
    names = [
        surname + first + second
        for surname in "薛闫陶郝龚邵缪邬戚滕"
        for first in "秀桂玉凤翠淑素雅慧婉"
        for second in "英兰珍梅莲芬琴娟萍霞"
    ]
    return names[:number]


def take_lists(service: ActivitiesService) -> list[Event]:
    """Return the lists that were published since the last call."""
    return [row for row in service.publish_events() if row["type"] == LeftOffNamesChanged.type]


class Copy(LeftOffNames):
    """The lists in another service's database."""

    def __init__(self, database: Db) -> None:
        super().__init__(database)
        self._handler = replication_handler(self.keep)

    def receive(self, events: Iterable[Event]) -> None:
        batch = list(events)
        outcomes = process_events("hours.keep_left_off_names", self._handler, batch)
        assert outcomes == [Done()] * len(batch)

    def find_hidden(self, names: Iterable[str]) -> set[str]:
        return self.load().find_names(names)
