"""A receiver gets a service once, also if two templates could each hand it over."""

import pytest

from services.hours.reporting.handovers.operations import handing_over, templates
from services.hours.reporting.handovers.operations.comparison import compare
from services.hours.reporting.handovers.operations.corrections import set_corrections_settled
from services.hours.reporting.handovers.operations.pending import preview
from services.hours.reporting.handovers.operations.settings import save_settings
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.spreadsheets.templates.blanking import Hints
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.handovers.desk import CADRE, SETTINGS, SIMPLE, reverse, serve
from tests.integration.hours.service import organisation, person
from tests.unit.hours.attendances import at

VILLAGE, NEXT_TOWN = "e1" * 12, "e2" * 12


def add_template(service, organisation_id, name, **settings):
    upload = templates.Upload("a.csv", SIMPLE, Hints())
    key = templates.add_template(organisation_id, name, upload, by=CADRE, context=service.context)
    values = SETTINGS | {"name": name, **settings}
    return save_settings(key["_id"], values, by=CADRE, context=service.context)


def read_pending(service, template):
    """Return the number of ready services, and the reasons of those that wait."""
    context = service.context
    pending = preview(template, compare(template, context), None, by=CADRE, context=context)
    return len(pending.ready), [row.reason for row in pending.waiting]


def move_village(service):
    path = f"/{COUNTY}/{NEXT_TOWN}/{VILLAGE}/"
    service.replicate(OrganisationChanged, organisation("河东村", path, revision=2))


@pytest.fixture(autouse=True)
def _handed_over_by_the_first_town(service, office_api):
    service.clock.now = at("18:00")
    path = f"{PATH}{VILLAGE}/"
    towns = organisation("河东村", path), organisation("邻镇", f"/{COUNTY}/{NEXT_TOWN}/")
    service.replicate(OrganisationChanged, *towns)
    service.replicate(VolunteerRegistered, person(VOLUNTEER, path))
    serve(service, "before", day=-1, organisation_id=VILLAGE, organisation_path=path)
    template = add_template(service, TOWN, "志愿汇")
    request = handing_over.HandoverRequest()
    handing_over.hand_over(template["_id"], request, by=CADRE, context=service.context)
    serve(service, "since", organisation_id=VILLAGE, organisation_path=path)


@pytest.mark.parametrize("name", ["志愿汇", "志愿汇平台"])
def test_a_moved_villages_service_is_not_handed_over_again(service, name):
    move_village(service)
    assert read_pending(service, add_template(service, NEXT_TOWN, name)) == (1, ["handed_over"])


def test_the_next_town_may_choose_to_include_it(service):
    move_village(service)
    template = add_template(service, NEXT_TOWN, "志愿汇", includes_handed_over=True)
    assert read_pending(service, template) == (2, [])


def test_another_receiver_gets_it(service):
    assert read_pending(service, add_template(service, TOWN, "县妇联")) == (2, [])
    move_village(service)
    add_template(service, NEXT_TOWN, "志愿汇")
    assert read_pending(service, add_template(service, NEXT_TOWN, "市平台")) == (2, [])


def test_the_county_does_not_repeat_what_a_town_gave_the_same_receiver(service):
    assert read_pending(service, add_template(service, COUNTY, "志愿汇")) == (1, ["handed_over"])


@pytest.mark.parametrize(
    ("organisation_id", "name"), [(TOWN, "志愿汇"), (TOWN, "志愿汇2026"), (NEXT_TOWN, "志愿汇")]
)
def test_a_deleted_templates_service_is_not_handed_over_again(service, organisation_id, name):
    context = service.context
    [deleted] = templates.list_templates(by=CADRE, context=context)
    other = add_template(service, TOWN, "县妇联")
    service.clock.now = at("19:00")

    templates.delete_template(deleted["_id"], by=CADRE, context=context)

    listed = templates.list_templates(by=CADRE, context=context)
    assert [row["name"] for row in listed] == ["县妇联"]
    assert read_pending(service, other) == (2, [])
    if organisation_id == NEXT_TOWN:
        move_village(service)
    assert read_pending(service, add_template(service, organisation_id, name)) == (
        1,
        ["handed_over"],
    )


def delete_template(service):
    [template] = templates.list_templates(by=CADRE, context=service.context)
    templates.delete_template(template["_id"], by=CADRE, context=service.context)


def reverse_handed_over(service):
    [line] = service.database["handover_lines"].find(limit=1)
    reverse(service, service.journals(attendance_id=line["attendance_id"])[-1]["_id"])


@pytest.mark.parametrize(
    ("organisation_id", "name"), [(TOWN, "志愿汇"), (TOWN, "志愿汇2026"), (NEXT_TOWN, "志愿汇")]
)
def test_the_next_template_lists_a_deleted_ones_corrections(service, organisation_id, name):
    context = service.context
    delete_template(service)
    if organisation_id == NEXT_TOWN:
        move_village(service)
    template = add_template(service, organisation_id, name)
    assert compare(template, context).corrections == []

    reverse_handed_over(service)

    [correction] = compare(template, context).corrections
    assert (correction.kind, correction.before["minutes"]) == ("reversed", 148)
    set_corrections_settled(
        template["_id"], [correction.key], is_settled=True, by=CADRE, context=context
    )
    comparison = compare(template, context)
    assert (len(comparison.corrections), len(comparison.settled)) == (0, 1)


def test_another_receiver_or_office_gets_no_corrections_of_a_deleted_template(service):
    delete_template(service)
    others = (
        add_template(service, TOWN, "县妇联", includes_handed_over=True),
        add_template(service, NEXT_TOWN, "志愿汇"),
    )
    reverse_handed_over(service)
    assert [compare(template, service.context).corrections for template in others] == [[], []]


def test_a_service_that_was_handed_over_again_is_compared_once(service):
    delete_template(service)
    template = add_template(service, TOWN, "志愿汇", includes_handed_over=True)
    request = handing_over.HandoverRequest()
    handing_over.hand_over(template["_id"], request, by=CADRE, context=service.context)
    assert compare({**template, "includes_handed_over": False}, service.context).corrections == []
