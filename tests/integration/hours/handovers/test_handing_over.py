"""A hand-over has what is new, names only who may be named, and stores no ID number."""

import io
import zipfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from threading import Barrier

import pytest

from services.hours.reporting.handovers.domain.refusals import PendingHoursChanged
from services.hours.reporting.handovers.operations import handing_over
from services.hours.store.inventory import INVENTORY
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.contracts.volunteers import VolunteerRegistered
from shared.privacy.download import collect
from shared.security.identity_tickets import RELEASE_URL, IdentityNumber, sign_ticket
from tests.integration.hours.access_matrix.callers import ELSEWHERE, PATH, TOWN, VOLUNTEER
from tests.integration.hours.handovers.desk import CADRE, SIMPLE, Desk, read_file, reverse, serve
from tests.integration.hours.office_api import APPROVER, CHECKER, FILER, replicate_activity
from tests.integration.hours.office_site import ADMINISTRATOR, flash_message, submit
from tests.integration.hours.service import person
from tests.integration.shared.retries import KEY, state
from tests.support import form_templates
from tests.support.left_off import left_off_list
from tests.unit.hours.attendances import at

NUMBER = "330621197005050021"
TODAY = at("12:00").date().isoformat()


@pytest.fixture
def ticket(service, token_keys):
    """Sign the ticket that the volunteers service would give the coordinator for VOLUNTEER."""
    return lambda: sign_ticket(
        {VOLUNTEER: IdentityNumber("resident_card", NUMBER)},
        purpose="handover",
        by=replace(CADRE, volunteer_id=APPROVER),
        private_key=token_keys[0],
        at=service.clock(),
    )


def update(service, volunteer_id, name, revision=2, path=PATH, **more):
    data = person(volunteer_id, path, name=name, number=f"V{volunteer_id[:3]}", revision=revision)
    service.replicate(VolunteerRegistered, data | more)


def test_the_next_file_has_only_what_is_new_also_from_an_earlier_month(office_api, service):
    desk = Desk(office_api)
    serve(service, "first")
    assert desk.next_rows() == [["王秀英", TODAY, "2.47"]]
    assert desk.post("handovers").json["type"].endswith("nothing-to-hand-over")
    serve(service, "late", day=-40)
    serve(service, "before the first day", day=-200)
    serve(service, "far", day=-2, organisation_id=ELSEWHERE, organisation_path=f"/{ELSEWHERE}/")
    assert desk.next_rows() == [["王秀英", at("12:00", -40).date().isoformat(), "2.47"]]
    assert Desk(office_api).get("pending")["services"] == 2  # another template has its own record


def test_an_undone_handover_is_new_again_and_cannot_be_downloaded(office_api, service):
    desk = Desk(office_api)
    serve(service, "first")
    before = desk.get("pending")
    handover = desk.post("handovers").json
    assert desk.act(handover, "file").data == desk.act(handover, "file").data
    assert desk.act(handover, "undo").json["undone"]["by"] == APPROVER
    assert desk.get("pending") == before
    assert desk.act(handover, "file").status_code == 409
    assert desk.next_rows() == [["王秀英", TODAY, "2.47"]]
    desk.act(handover, "undo")
    assert desk.get("pending")["services"] == 0


def test_corrections_are_listed_until_dealt_with_and_never_become_new(office_api, service):
    desk = Desk(office_api)
    journal_id = serve(service, "reversed", day=-1)
    serve(service, "changed")
    handover = desk.post("handovers").json
    reverse(service, journal_id)
    serve(service, "changed", "09:02", "11:02", revision=2)
    assert desk.corrections() == [("reversed", 148, 0), ("changed", 148, 120)]
    assert [row[2] for row in read_file(desk.act(handover, "file").data)] == ["2.47", "2.47"]
    seen = [row["correction_id"] for row in desk.get("corrections")["items"]]
    serve(service, "changed", "09:02", "11:12", revision=3)
    assert desk.post("corrections/settle", correction_ids=seen).status_code == 409
    assert desk.post("corrections/settle", correction_ids=seen[:1]).status_code == 204
    assert desk.corrections() == [("changed", 148, 130)]
    assert desk.corrections("settled") == [("reversed", 148, 0)]
    assert desk.post("corrections/reopen", correction_ids=seen[:1]).status_code == 204
    assert len(desk.corrections()) == 2
    assert desk.get("pending")["services"] == 0


def test_a_merge_is_a_correction_and_its_undo_ends_that(office_api, service):
    desk = Desk(office_api)
    serve(service, "first", volunteer_id=CHECKER)
    desk.next_rows()
    merged = {"merged_into": VOLUNTEER, "merge_chain": [VOLUNTEER], "merge_targets": [VOLUNTEER]}
    update(service, VOLUNTEER, "王秀英", merged_ids=[CHECKER])
    update(service, CHECKER, "赵干事", **merged)
    assert desk.corrections() == [("merged", 148, 148)]
    assert desk.get("corrections")["items"][0]["after"]["name"] == "王秀英"
    assert desk.get("pending")["services"] == 0
    update(service, VOLUNTEER, "王秀英", revision=3, merged_ids=[])
    update(service, CHECKER, "赵干事", revision=3, merge_chain=[], merge_targets=[VOLUNTEER])
    assert (desk.corrections(), desk.get("pending")["services"]) == ([], 0)


def test_two_people_at_once_hand_the_hours_over_once(office_api, service):
    template_id = Desk(office_api).path.rpartition("/")[2]
    serve(service, "first")
    both_have_looked = Barrier(2, timeout=20)
    transaction = service.store.transaction

    def wait_then_write(work):
        both_have_looked.wait()
        return transaction(work)

    def attempt(_):
        request = handing_over.HandoverRequest()
        try:
            return handing_over.hand_over(template_id, request, by=CADRE, context=context)[
                "minutes"
            ]
        except PendingHoursChanged:
            return 0

    context = service.context
    with pytest.MonkeyPatch.context() as patch, ThreadPoolExecutor(2) as pool:
        patch.setattr(context.store, "transaction", wait_then_write)
        assert sorted(pool.map(attempt, range(2))) == [0, 148]
    assert service.database["handovers"].count_documents({}) == 1


def test_a_handover_that_would_differ_from_its_preview_writes_nothing(office_api, service):
    desk = Desk(office_api)
    serve(service, "first")
    fingerprint = desk.get("pending")["fingerprint"]
    serve(service, "second", day=-1)
    before = state(service.database)
    assert desk.post("handovers", fingerprint=fingerprint).status_code == 409
    assert desk.post("handovers", to="2199-01-01").status_code == 422
    assert state(service.database) == before


def test_hours_wait_for_an_id_number_and_none_is_stored(office_api, service, ticket):
    desk = Desk(office_api, "姓名,证件类型,身份证号,服务时长")
    update(service, FILER, "李无证", identified=False)
    for volunteer_id in (VOLUNTEER, FILER, CHECKER):
        serve(service, volunteer_id, volunteer_id=volunteer_id)
    assert desk.waiting() == {"李无证": "no_id_number"}
    assert desk.post("handovers").json["type"].endswith("identity-ticket-missing")
    assert desk.post("handovers", identity_ticket="a.b.c").status_code == 422
    desk.by = desk.by | KEY
    assert desk.next_rows(identity_ticket=ticket()) == [["王秀英", "居民身份证", NUMBER, "2.47"]]
    desk.by = office_api.approver
    [handover] = desk.get("handovers")["items"]
    assert handover["waiting_people"] == 2
    assert desk.act(handover, "file").status_code == 422
    assert desk.get("pending")["volunteer_ids"] == [CHECKER]  # she was not in the ticket
    assert NUMBER not in str([*state(service.database).values()])
    assert service.database["idempotency"].count_documents({}) == 0
    desk.change(includes_unidentified=True)
    assert {row[0]: row[2] for row in desk.next_rows(identity_ticket=ticket())} == {
        "李无证": "",
        "赵干事": "",
    }


def test_hidden_people_and_shelters_stay_hidden_also_in_a_new_download(office_api, service):
    desk = Desk(office_api, "姓名,活动地点,服务时长")
    update(service, FILER, "李小孩", birth_date="2012-01-01")
    for volunteer_id in (VOLUNTEER, FILER, CHECKER, APPROVER):
        serve(service, volunteer_id, volunteer_id=volunteer_id)
    left_off = service.store.left_off_names
    left_off.keep([left_off_list(CHECKER)])
    assert desk.waiting() == {"李小孩": "may_be_minor", "赵干事": "name_left_off"}
    desk.change(includes_minors=True)
    handover = desk.post("handovers").json
    rows = read_file(desk.act(handover, "file").data)
    assert sorted(row[:2] for row in rows) == [
        [name, "东湖南门"] for name in ("李小孩", "王秀英", "陈书记")
    ]
    replicate_activity(service, address=WITHHELD_ADDRESS, revision=2)
    left_off.keep([left_off_list(FILER, list_id=FILER)])
    update(service, APPROVER, "已注销", closed="erased")
    assert read_file(desk.act(handover, "file").data) == [["王秀英", "地址保密", "2.47"]]


def test_a_guest_from_another_county_gives_only_her_name(office_api, service):
    update(service, VOLUNTEER, "王秀英", path=f"/{ELSEWHERE}/", phone="+8613800138000")
    serve(service, "first")
    assert Desk(office_api, "姓名,手机号,服务时长").next_rows() == [["王秀英", "", "2.47"]]
    assert Desk(office_api, "身份证号,服务时长").waiting() == {"王秀英": "other_organisation"}


def test_a_file_for_each_activity_with_a_row_for_each_person(office_api, service):
    columns = [{"holds": holds} for holds in ("name", "times", "hours")]
    columns.append({"holds": "fixed", "text": "P-07"})
    desk = Desk(
        office_api,
        "姓名,次数,时长,项目",
        columns=columns,
        row_unit="person",
        file_per_activity=True,
    )
    serve(service, "first", day=-2)
    serve(service, "second", day=-1)
    serve(service, "other", activity_id="f" * 24, activity_title="../巡河")
    with zipfile.ZipFile(io.BytesIO(desk.act(desk.post("handovers").json, "file").data)) as archive:
        files = {
            name.split(maxsplit=2)[2]: read_file(archive.read(name)) for name in archive.namelist()
        }
    assert files == {
        "敬老院陪伴.csv": [["王秀英", "2", "4.93", "P-07"]],
        "巡河.csv": [["王秀英", "1", "2.47", "P-07"]],
    }
    assert service.database["reads"].count_documents({}) == 1
    assert service.database["exports"].find_one()["template"] == "省平台"
    sections = collect("hours", service.database, INVENTORY, [VOLUNTEER])
    [lines] = [section["records"] for section in sections if "handover" in section["name"]]
    assert [line["name"] for line in lines] == ["省平台"] * 3


@pytest.mark.parametrize(
    ("third", "problem"),
    [
        ([], "template-columns-differ"),
        ([{"holds": "empty"}], "essential-column-missing"),
        ([{"holds": "fixed"}], "fixed-text-missing"),
        ([{"holds": "hours", "text": "2"}], "fixed-text-unused"),
        ([{"holds": "fixed", "text": NUMBER}], "identity-number-in-template"),
    ],
)
def test_unusable_columns_are_refused(office_api, third, problem):
    response = Desk(office_api).change(columns=[{"holds": "name"}, {"holds": "date"}, *third])
    assert response.json["type"].endswith(problem)


def test_a_new_file_keeps_the_history_and_a_repeated_upload_counts_once(office_api, service):
    desk = Desk(office_api)
    serve(service, "first")
    desk.next_rows()

    def upload_twice(path, data, **fields):
        forms = ({"file": (io.BytesIO(data), "a.csv"), **fields} for _ in range(2))
        send = office_api.api.post
        return [send(f"/api/v1/{path}", data=form, headers=desk.by | KEY).json for form in forms]

    first, again = upload_twice(f"{desk.path}/file", "服务时长,服务日期,姓名".encode())
    assert first == again
    assert desk.post("handovers").json["type"].endswith("template-not-confirmed")
    desk.change(columns=[{"holds": column["holds"]} for column in first["columns"]])
    assert desk.get("pending")["services"] == 0
    first, again = upload_twice("records/templates", SIMPLE, organisation_id=TOWN, name="县妇联")
    assert first == again
    assert office_api.request("DELETE", desk.path, by=desk.by).status_code == 204
    assert office_api.request("GET", desk.path, by=desk.by).status_code == 404


def set_up_on_pages(browser, data):
    page = browser.get("/office/reports/export").click(href="/office/reports/templates")
    form = page.forms["template-form"]
    form["file"] = ("模板.xlsx", data)
    page = submit(form, name="区妇联", organisation_id=TOWN)
    return submit(page.forms["columns-form"])


def form_to(page, ending):
    return next(form for form in page.forms.values() if form.action.endswith(ending))


def test_from_upload_to_correction_and_undo_on_the_pages(office_site, service):
    journal_id = serve(service, "first")
    page = set_up_on_pages(office_site.open(), form_templates.wide_cells())
    figures = [figure.text.strip() for figure in page.html.select("#pending .stat-value")]
    assert figures == ["2.47 h", "1", "1"]
    handover = submit(form_to(page, "/handovers"))
    rows = read_file(form_to(handover, "/file").submit().body)
    assert rows[0] == ["1", "王秀英", "敬老院陪伴", "", "2.47"]
    reverse(service, journal_id)
    form = page.goto(page.request.path).forms["corrections-form"]
    assert flash_message(submit(form)) == "Tick at least one correction."
    form["correction_ids"].checked = True
    settled = submit(form)
    assert "corrections-form" not in settled.forms
    assert "corrections-form" in submit(settled.forms["undo"]).forms
    assert "Undone" in submit(form_to(handover, "/undo")).html.select_one("#history").text


def test_id_numbers_take_an_administrator_through_their_release(office_site, service, ticket):
    serve(service, "first")
    update(service, FILER, "李无证", identified=False)
    serve(service, "second", volunteer_id=FILER)
    page = set_up_on_pages(office_site.open(), form_templates.plain())
    assert "李无证 (2.47 h)" in page.html.select_one("#waiting").text
    assert "only an administrator can download it" in page.text
    browser = office_site.open(grants=ADMINISTRATOR)
    form = form_to(browser.get(page.request.path), RELEASE_URL)
    assert form["volunteer_ids"].value == VOLUNTEER
    fields = {name: form[name].value for name in ("csrf", "command", "carry")}
    for _ in range(2):  # a second click gives the same file
        response = browser.post(form["next"].value, fields | {"identity_ticket": ticket()})
        assert read_file(response.body) == [["1", "王秀英", NUMBER, TODAY, "2.47"]]
    assert service.database["handovers"].count_documents({}) == 1
