"""Tell the volunteers service whose names are left off shared lists."""

from services.volunteers.consumers import handlers
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.messaging.batch import process_events
from tests.support.left_off import left_off_list
from tests.unit.notifications.events import event


def leave_off(service, *volunteer_ids, revision=1):
    listed = left_off_list(*volunteer_ids, revision=revision)
    name = "volunteers.keep_left_off_names"
    process_events(name, handlers(service.context)[name], [event(LeftOffNamesChanged, **listed)])
