"""A job that visits every coming activity does not query for each of them."""

from functools import partial

from services.activities.core.sign_ups.operations.eligibility import recheck_everyone
from tests.integration.activities.samples import shift_id_of
from tests.support.database_commands import count_queries


def test_the_hourly_recheck_reads_activities_together(service):
    recheck, counts = partial(recheck_everyone, context=service.context), set()
    for _ in range(3):
        service.sign_up(shift_id_of(service.publish_activity()), service.put_volunteer())
        counts.add(count_queries(service.store.database, recheck))
    assert len(counts) == 1


def test_the_hourly_recheck_flags_people_in_every_activity(service):
    for _ in range(2):
        service.sign_up(shift_id_of(service.publish_activity()), service.put_volunteer())
    service.store.database.activities.update_many({}, {"$set": {"minimum_age": 90}})
    recheck_everyone(context=service.context)
    assert service.store.database.sign_ups.count_documents({"unmet": {"$type": "string"}}) == 2
