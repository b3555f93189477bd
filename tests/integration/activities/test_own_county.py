"""A county's pages read none of the documents that another county adds."""

from services.activities.workspace.turnout.operations import count_turnout
from tests.integration.activities.browsers import browser_for
from tests.integration.activities.samples import (
    COUNTY,
    OTHER,
    PATHS,
    TOWN,
    shift_fields,
    shift_id_of,
)
from tests.support.menu_reads import count_menu_reads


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


def test_a_busy_county_does_not_crowd_another_off_the_home_page(service):
    quiet, idle = (f"{PATHS[COUNTY]}{key * 12}/" for key in ("d1", "d2"))
    for path in (PATHS[TOWN], quiet, idle):  # the sample county serves as their city
        service.put_organisation(path.split("/")[-2], level="county", path=path, revision=2)

    def publish(title, path, hours):
        shifts = [shift_fields(service, hours)]
        service.publish_activity(title=title, organisation_id=path.split("/")[-2], shifts=shifts)

    def titles(path):
        page = browser_for(service, service.put_volunteer(organisation_path=path)).get("/")
        return [title for title in ("邻县巡河", "本县敬老", "全市义诊") if title in page.text]

    publish("邻县巡河", PATHS[TOWN], 2)
    rows = service.store.database.activities
    rows.insert_many([row | {"_id": f"{n:024}"} for row in rows.find() for n in range(200)])
    publish("本县敬老", quiet, 48)
    assert titles(idle) == ["邻县巡河"]
    publish("全市义诊", PATHS[COUNTY], 50)
    assert titles(quiet) == ["本县敬老", "全市义诊"]
