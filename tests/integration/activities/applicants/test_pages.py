"""The organiser's list of applicants: decisions, removal and access.

The applicants are named 李000, 李001 and so on. ORGANISER is the activity's person in charge, who
needs no role to manage it. ``tick`` selects applicants by position. The ``looks`` collection is the
access log: an entry has the reader (``by``), the format (``form``), and the numbers of ``rows`` and
of unmasked phones (``whole_phones``).
"""

from typing import Any

import pytest

from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    ORGANISER,
    OTHER,
    PATHS,
    shift_fields,
    shift_id_of,
)

pytestmark = pytest.mark.slow


def activity_with_applicants(
    service: ActivitiesService, people: int, places: int = 1
) -> dict[str, Any]:
    activity = service.publish_activity(
        mode="organiser_chooses", shifts=[shift_fields(service, places=places)]
    )
    for person in service.put_volunteers(people):
        assert service.sign_up(shift_id_of(activity), person).status_code == 201
    return activity


def tick(form: Any, *indexes: int) -> Any:
    for box in form.fields["people"]:
        box.checked = False
    for number in indexes:
        form.fields["people"][number].checked = True
    return form


def test_pending_applications_are_linked_and_listed(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 2)
    listing = organiser_browser(service).get("/organise")
    page = listing.click("2 份报名待审核")
    assert "待审核" in page.html.select_one("a.chip.on").text
    plain = organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    assert main_text(plain).count("李00") >= 2


def test_bulk_accept_names_the_applicant_who_gets_no_place(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 3, places=2)
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    form = tick(page.forms["decide"], 0, 1, 2)
    text = main_text(form.submit("verdict", value="accept").follow())
    assert "已通过2人" in text
    assert "李002" in text
    assert "已满员" in text
    assert sorted(row["status"] for row in service.sign_ups()) == [
        "accepted",
        "accepted",
        "applied",
    ]


def test_organiser_accepts_and_declines_on_the_rows(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 2, places=2)
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    first, second = sorted(("李000", "李001"), key=main_text(page).index)
    for verdict in ("accept", "decline"):
        first_row = next(
            form for form in page.forms.values() if not form.id and "verdict" in form.fields
        )
        page = first_row.submit("verdict", value=verdict).follow()
    statuses = {row["name"]: row["status"] for row in service.sign_ups()}
    assert statuses == {first: "accepted", second: "declined"}
    assert "待审核的报名" not in main_text(page)


def test_decision_submitted_twice_applies_once(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 2, places=2)
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    form = tick(page.forms["decide"], 0)
    for _ in range(2):
        assert "已通过1人" in main_text(form.submit("verdict", value="accept").follow())
    assert sorted(row["status"] for row in service.sign_ups()) == ["accepted", "applied"]


def test_removal_keeps_the_reason_and_promotes_the_waitlist(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    for person in service.put_volunteers(2):
        service.sign_up(shift_id_of(activity), person)
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}?status=accepted")
    form = tick(form_posting_to(page, "/decide?status=accepted"), 0)
    form["reason"] = "需要会手语的人"
    form.submit("verdict", value="decline").follow()
    rows = {row["name"]: row for row in service.sign_ups()}
    assert (rows["李000"]["status"], rows["李000"]["reason"]) == ("declined", "需要会手语的人")
    assert rows["李001"]["status"] == "accepted"


def test_organiser_withdraws_on_behalf_of_a_volunteer(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}?status=accepted")
    form = tick(form_posting_to(page, "/decide?status=accepted"), 0)
    form["reason"] = "孩子病了"
    assert "已代为取消报名1人" in main_text(form.submit("verdict", value="withdraw").follow())
    assert service.sign_ups()[0]["status"] == "withdrawn"


def test_empty_selection_shows_an_error(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 1)
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    refused = page.forms["decide"].submit("verdict", value="accept", status=422)
    assert "请先勾选人员" in main_text(refused)


def test_person_in_charge_can_decide_and_outsiders_cannot(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 1)
    path = f"/organise/{activity['activity_id']}"
    in_charge = browser_for(service, ORGANISER)
    assert "重阳节敬老" in in_charge.get("/organise")
    page = in_charge.get(path)
    assert page.html.find("a", string="修改") is None
    tick(page.forms["decide"], 0).submit("verdict", value="accept").follow()
    assert service.sign_ups()[0]["status"] == "accepted"
    browser_for(service, service.put_volunteer()).get(path, status=403)
    browser_for(service, service.put_volunteer(), [("administrator", PATHS[OTHER])]).get(
        path, status=403
    )


def test_sign_up_of_another_activity_cannot_be_decided(service: ActivitiesService) -> None:
    activity, other = activity_with_applicants(service, 1), service.create_draft(title="讲座")
    row = service.sign_ups()[0]["_id"]
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    form = tick(page.forms["decide"], 0)
    form.action = f"/organise/{other['activity_id']}/decide"
    form.submit("verdict", value="accept", status=404)
    assert service.get_sign_up(row)["status"] == "applied"


def test_viewing_the_list_is_logged(service: ActivitiesService) -> None:
    activity = activity_with_applicants(service, 2)
    organiser_browser(service).get(f"/organise/{activity['activity_id']}")
    log_entries = list(service.store.database["looks"].find())
    assert [
        (log_entry["by"], log_entry["rows"], log_entry["whole_phones"]) for log_entry in log_entries
    ] == [(ORGANISER, 2, 2)]
