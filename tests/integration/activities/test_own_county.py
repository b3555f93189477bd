"""A county's pages read none of the documents that another county adds."""

from services.activities.turnout.operations import count_turnout
from tests.integration.activities.browsers import browser_for
from tests.integration.activities.samples import OTHER, PATHS, shift_fields, shift_id_of
from tests.menu_reads import count_menu_reads


def test_the_menu_reads_no_activities_or_sign_ups_of_another_county(service):
    browser = browser_for(service, service.put_volunteer(), [("coordinator", PATHS[OTHER])])
    alone = count_menu_reads(service.client.application, browser, service.store.database)
    for hours in (0.25, 2, 24, 24 * 7):
        shifts = [shift_fields(service, hours)]
        activity = service.publish_activity(mode="organiser_chooses", shifts=shifts)
        assert service.sign_up(shift_id_of(activity), service.put_volunteer()).status_code == 201
        count_turnout([activity["activity_id"]], context=service.context)
    rows = service.store.database.activities  # MongoDB needs many to choose a plan
    rows.insert_many([row | {"_id": f"{row['_id']}{n}"} for row in rows.find() for n in range(100)])
    assert "/office/schedule" in alone
    assert count_menu_reads(service.client.application, browser, service.store.database) == alone
