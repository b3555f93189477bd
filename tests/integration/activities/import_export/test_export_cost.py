"""The full export runs in the process that serves check-ins, so it must be brief."""

from services.activities.store import Store
from services.activities.workspace.import_export.operations.exporter import build_exporter
from shared.security.auth import Grant, Identity
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS
from tests.support.contexts import make_context
from tests.support.database_commands import record_commands


def test_more_activities_need_no_more_queries(service: ActivitiesService, mongo_uri: str) -> None:
    by, counts = Identity(ORGANISER, "", (Grant("coordinator", PATHS[COUNTY]),)), []
    for title in ("巡河", "义诊"):
        service.publish_activity(title=title)
        with (
            record_commands(mongo_uri, service.store.database.name) as (database, commands),
            service.client.application.test_request_context(),
        ):
            context = make_context(Store(database), service.clock, service.activity_settings)
            build_exporter(context).run(by, "zh", COUNTY)
            counts.append(len(commands.names))
    assert counts[0] == counts[1]
