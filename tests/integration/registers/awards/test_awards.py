"""Award rounds through the API and pages. merging/test_award_honours.py adds the hours service.

A round awards a title to a limited number of nominees ("places"). A nomination is reviewed, vetted,
published with the nominee's consent for a notice period in which anyone may object, and then
awarded. ``office.nominate``, ``vetted``, ``published`` and ``winner`` take a new nomination that
far, and return its API path.

The caller is a key of GRANTS: by default "chair", a county coordinator, and "organiser" for
nominating. The clock starts on 29 September 2026. MARKER stands for confidential text.
"""

import io
import re
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from zipfile import ZipFile

import bson
import pytest
from docx import Document
from PIL import ExifTags, Image
from python_calamine import CalamineWorkbook

from services.registers.records.awards.store import erase_nominee
from services.registers.store import Store
from services.registers.workspace.case_catalogue.operations import count_cases
from shared.contracts.hours import HoursCorrected
from shared.contracts.hours_rewards import HonourAwarded, ServiceSummarised
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from tests.integration.registers.awards.awards_helpers import (
    CONFIRMED,
    COUNTY,
    ELSEWHERE,
    GRANTS,
    NOMINEE,
    OPINION,
    PATHS,
    REASON,
    ROUND,
    TOWN,
    VILLAGE,
    office,
)
from tests.support.contexts import make_context
from tests.support.gathering import open_tasks
from tests.support.left_off import left_off_list
from tests.support.shared_apps import find_everywhere
from tests.unit.registers.sample_events import event

__all__ = ["office"]

MARKER = "机密标记"


def objections_of(path):
    return path.replace("nominations", "awards/notices") + "/objections"


def edited_round(**changes):
    return {name: value for name, value in (ROUND | changes).items() if name != "organisation_id"}


def test_no_award_during_the_notice_period_or_while_an_objection_is_open(office, clock):
    office.open_round()
    path = office.published()
    clock.now = datetime(2026, 10, 12, 15, 59, 59, tzinfo=UTC)
    assert office.last_days() == ["2026-10-12"]
    assert office.problem(f"{path}/award") == "award-notice-running"
    for _ in range(2):
        office.send("POST", objections_of(path), {"text": MARKER}, None, **{"Idempotency-Key": "a"})
    public, url = office.app.test_client(), path.replace("nominations", "/awards/notices")
    assert NOMINEE["deeds"] in public.get(url).text
    clock.advance(seconds=1)
    assert public.get(url).status_code == 404
    assert office.last_days() == []
    assert office.problem(objections_of(path), {"text": "迟到"}, None) == "award-notice-not-found"
    assert office.problem(f"{path}/award") == "award-objection-open"
    [objection] = office.get("award-objections")["items"]
    office.post(
        f"award-objections/{objection['award_objection_id']}/dismiss", {"finding": "不属实"}
    )
    assert office.post(f"{path}/award")["awarded_on"] == "2026-10-13"


def test_the_objections_of_a_merged_town_reach_its_successor_after_the_hold(office, store):
    office.open_round(organisation_id=TOWN, level="town")
    office.post(objections_of(office.published()), {"text": MARKER}, None)

    def readers():
        people = ("chair", "neighbour")
        return [name for name in people if office.get("award-objections", name)["items"]]

    until = "2026-10-06T02:00:00+00:00"
    hold = {"path": PATHS[TOWN], "status": "active", "successor_id": None, "until": until}
    merged = {"path": f"{PATHS[ELSEWHERE]}{TOWN}/", "status": "closed", "successor_id": ELSEWHERE}
    store.database.organisations.update_one({"_id": TOWN}, {"$set": {**merged, "hold": hold}})
    assert readers() == ["chair"]
    store.database.organisations.update_one({"_id": TOWN}, {"$set": {"hold": None}})
    assert readers() == ["chair", "neighbour"]


def report_minutes(store, deliver, path, minutes):
    """Answer the nomination's latest request for hours, as the hours service would."""
    stored = store.database.nominations.find_one({"_id": path.rpartition("/")[2]})
    totals = {"minutes": minutes, "training_minutes": 0, "trainings": [], "star": 0}
    request = {"nomination_id": stored["_id"], "request": stored["summary_request"]}
    deliver([event(ServiceSummarised, **request, **totals)])


@pytest.fixture
def noticed(office, store, deliver):
    """Return the path of a nomination of "volunteer", who has the one hour needed, after notice."""
    office.open_round(min_hours=1, organisation_id=TOWN, awarded_by="镇妇联")
    path = office.vetted(name="", volunteer_id=id_from("volunteer"))
    report_minutes(store, deliver, path, 60)
    office.post(f"{path}/publish")
    office.clock.advance(days=14)
    return path


@pytest.mark.parametrize(
    ("change", "cause"),
    [
        ({"status": "suspended"}, "已被停用"),
        ({"status": "left", "closed": "deceased"}, "已登记去世"),
        ({"organisation_path": PATHS[ELSEWHERE]}, "已转到其他组织"),
    ],
)
def test_a_coordinator_can_only_reject_a_nominee_who_became_ineligible(
    office, noticed, store, visitor, change, cause
):
    store.database.people.update_one({"_id": id_from("volunteer")}, {"$set": change})
    [condition] = office.get(noticed)["unmet_conditions"]
    assert cause in condition["detail"]
    browser = visitor(office.app, id_from("chair"), GRANTS["chair"])
    assert not browser.get(f"/desk/{noticed}").html.select("a[href$='/award']")
    page = browser.get(f"/desk/{noticed}/award").html
    assert cause in page.select_one(".alert-danger").text
    assert not page.select("main [type=submit]")
    assert office.send("POST", f"{noticed}/award", {}).json["detail"] == condition["detail"]
    assert office.post(f"{noticed}/reject", REASON)["status"] == "rejected"


def test_no_award_on_hours_that_were_reversed_during_the_notice(office, noticed, store, deliver):
    deliver([event(HoursCorrected, volunteer_id=id_from("volunteer"), journal_id="a-1", minutes=0)])
    assert office.problem(f"{noticed}/award") == "service-summary-pending"
    report_minutes(store, deliver, noticed, 0)
    assert office.problem(f"{noticed}/award") == "nominee-hours-too-low"


def test_no_publication_while_objections_cannot_be_stored(office, shared_app, store, clock):
    office.open_round()
    path = office.vetted()
    office.app = shared_app.on(Store(store.database), clock)
    assert office.problem(f"{path}/publish") == "encryption-not-configured"


def test_no_publication_without_consent_or_for_a_holder_of_the_title(office, deliver):
    office.open_round()
    path = office.published()
    office.post(f"{path}/withdraw_consent")
    assert office.last_days() == []
    assert office.problem(f"{path}/publish") == "publication-not-consented"
    assert (
        office.problem(f"{path}/record_consent", CONFIRMED | {"confirmed": False})
        == "confirmation-missing"
    )
    assert office.problem(f"{path}/consent", {"confirmed": True}) == "action-not-allowed"

    first = office.winner(name="吴兰")
    office.open_round(title="2027年度三八红旗手")
    second = office.vetted(name="吴 兰")
    assert office.problem(f"{second}/publish") == "title-already-held"
    office.post(f"{first}/revoke", REASON)
    office.post(f"{second}/publish")

    honour = {"volunteer_id": id_from("volunteer"), "title": "县“三八”红旗手", "level": "county"}
    deliver([event(HonourAwarded, **honour)])
    assert office.problem(f"{office.vetted(name='volunteer')}/publish") == "title-already-held"
    office.open_round(
        level="city", awarded_by="市妇联", prerequisite="三八红旗手", prerequisite_level="county"
    )
    office.published(name="volunteer")


@pytest.mark.parametrize(
    ("rules", "nominee", "problem"),
    [
        ({"min_age": 18}, {}, "nominee-age-unknown"),
        ({"min_age": 18}, {"birth_date": "2008-12-01"}, "nominee-age-outside"),
        ({"min_age": 18, "max_age": 18}, {"birth_date": "2008-11-30"}, ""),
        ({"min_hours": 1}, {}, "nominee-hours-too-low"),
        ({}, {"name": "", "volunteer_id": id_from("volunteer")}, "service-summary-pending"),
        (
            {"prerequisite": "标兵", "prerequisite_level": "town"},
            {"earlier_honours": [{"title": "标兵", "level": "village"}]},
            "prerequisite-missing",
        ),
    ],
)
def test_a_rounds_rules_govern_publication(office, rules, nominee, problem):
    office.open_round(**rules)
    assert office.problem(f"{office.vetted(**nominee)}/publish") == problem


def test_vetting_before_the_endorsement_names_the_status_and_claims_no_decision(office):
    office.open_round()
    path = office.nominate()
    refusal = office.send("POST", f"{path}/vet", CONFIRMED, "chair")
    assert refusal.json["type"] == "/problems/step-taken"
    assert re.search("“(Under review|待逐级审核)”", refusal.json["detail"])


def test_each_level_reviews_and_neither_nominee_nor_nominator_decides(office):
    round_path = office.open_round()
    assert office.get("awards", "organiser")["items"] == [office.get(round_path, "organiser")]
    assert office.problem(f"{round_path}/close", by="town") == "out-of-scope"
    path = office.nominate(by="deputy")
    for name in ("neighbour", "organiser", "volunteer"):
        assert office.send("GET", path, by=name).status_code == 404
    assert office.problem(f"{path}/review", OPINION, "deputy") == "interested-party"
    assert office.problem(f"{path}/vet", CONFIRMED) == "step-taken"
    office.post(f"{path}/review", OPINION, "village")
    assert office.problem(f"{path}/review", OPINION, "village") == "out-of-scope"
    reviews = office.post(f"{path}/review", OPINION, "town")["reviews"]
    assert [review["level_id"] for review in reviews] == [VILLAGE, TOWN]
    assert office.problem(f"{path}/vet", CONFIRMED, "town") == "out-of-scope"

    own = office.nominate(name="", volunteer_id=id_from("chair"))
    assert "reviews" not in office.get(own)
    assert office.problem(f"{own}/review", OPINION) == "action-not-allowed"
    assert (
        office.problem(f"{office.nominate(name='deputy')}/review", OPINION, "deputy")
        == "no-such-case"
    )


def test_the_only_coordinator_reviews_a_nomination_that_she_made(office, store):
    office.open_round()
    review = f"{office.nominate(by='deputy')}/review"
    role = {"role": "coordinator", "organisation_id": COUNTY}
    store.database.people.update_one({"_id": id_from("deputy")}, {"$set": {"roles": [role]}})
    assert office.post(review, OPINION, "deputy")["reviews"]
    assert store.database.sole_decisions.distinct("reason") == [""]


def test_neither_omitting_an_account_nor_nominating_again_evades_a_safeguard(office, clock):
    office.open_round()
    first = office.nominate(name="deputy", organisation_id=ELSEWHERE)
    assert office.problem(f"{first}/review", OPINION, "deputy") == "interested-party"
    path = office.published()
    office.post(objections_of(path), {"text": MARKER}, None)
    office.post(f"{path}/withdraw", REASON, "organiser")
    again = office.published()
    clock.advance(days=14)
    assert office.problem(f"{again}/award") == "award-objection-open"
    award_objection_id = office.get("award-objections")["items"][0]["award_objection_id"]
    office.post(f"award-objections/{award_objection_id}/uphold", {"finding": MARKER})
    assert office.get(again)["status"] == "rejected"


def test_contradictory_input_is_refused(office):
    for wrong, problem in (
        ({"nominate_by": "2026-08-31"}, "award-range-reversed"),
        ({"nominee_type": "workplace", "approval": ""}, "approval-missing"),
        ({"nominee_type": "family", "min_age": 18}, "wrong-nominee-type"),
        ({"level": "province"}, "field-missing"),
    ):
        assert office.problem("awards", ROUND | wrong) == problem
    office.open_round(organisation_id=TOWN, level="town")
    office.nominate()
    for wrong, problem in (
        ({"name": "周 秀英"}, "already-nominated"),
        ({"name": "……"}, "field-missing"),
        ({"organisation_id": ELSEWHERE}, "outside-round"),
        ({"volunteer_id": id_from("chair")}, "unknown-person"),
        ({"volunteer_id": id_from("volunteer")}, "nominee-name-differs"),
        ({"birth_date": "2027-01-01"}, "nominee-birth-date-impossible"),
    ):
        assert office.problem("nominations", office.nominee(**wrong), "volunteer") == problem
    office.clock.advance(days=63)
    assert office.problem("nominations", office.nominee(name="吴兰")) == "nominations-closed"
    assert len(office.get("nominations")["items"]) == 1


def test_a_changed_notice_restarts_and_a_closed_round_has_none(office, clock):
    round_path = office.open_round()
    path = office.published()
    clock.advance(days=10)
    office.post(path, NOMINEE, method="PUT")
    assert office.last_days() == ["2026-10-12"]
    office.post(path, NOMINEE | {"deeds": "照顾独居老人十年。"}, method="PUT")
    assert office.last_days() == ["2026-10-15"]
    clock.advance(days=3)
    office.post(round_path, edited_round(title="巾帼标兵"), method="PUT")
    assert (office.last_days(), office.get(path)["honour"]) == (["2026-10-19"], "巾帼标兵")
    replaced = office.post(path, NOMINEE | {"name": "吴兰"}, method="PUT")
    assert (replaced["status"], replaced["has_consent"]) == ("nominated", False)
    office.published()
    assert office.problem(f"{round_path}/close") == "confirmation-missing"
    office.post(f"{round_path}/close", {"reject_pending": True})
    assert (office.last_days(), office.get(path)["status"]) == ([], "rejected")


def test_an_objection_is_hidden_from_everyone_involved(office, store):
    office.open_round()
    path = office.published(by="deputy")
    body = {"text": MARKER, "name": MARKER, "phone": "13800000421"}
    assert office.post(objections_of(path), body, "volunteer") == {"number": "异2026-0001"}
    readers = [name for name in GRANTS if office.get("award-objections", name).get("items")]
    assert readers == ["chair"]
    award_objection_id = office.get("award-objections")["items"][0]["award_objection_id"]
    office.post(f"award-objections/{award_objection_id}/uphold", {"finding": MARKER})
    assert (office.get(path)["status"], office.last_days()) == ("rejected", [])
    rows = (row for row in find_everywhere(store.database) if row["collection"] != "people")
    stored = b"".join(map(bson.encode, rows))
    for secret in (MARKER, body["phone"], id_from("volunteer")):
        assert secret.encode() not in stored


def test_only_one_of_two_simultaneous_awards_takes_the_last_place(office):
    round_path = office.open_round(official_share=50)
    rivals = [office.published(name=name) for name in ("吴兰", "郑梅")]
    official = office.published(name="冯竹", is_official=True)
    first = office.winner(is_official=True)
    assert office.problem(f"{official}/award") == "officials-share-exceeded"
    with ThreadPoolExecutor(2) as pool:
        results = [
            *pool.map(
                lambda path, by: office.problem(f"{path}/award", by=by), rivals, ("chair", "deputy")
            )
        ]
    assert sorted(results) == ["", "no-award-place-left"]
    for change in ({"places": 1}, {"title": "巾帼标兵"}):
        assert office.problem(round_path, edited_round(**change), method="PUT") == "round-in-use"
    office.post(f"{first}/revoke", REASON)
    for _ in range(2):
        assert (
            office.send("POST", f"{official}/award", {}, **{"Idempotency-Key": "a"}).status_code
            == 200
        )


def test_the_work_report_counts_model_workplaces_by_level(office, store):
    for level in ("county", "city"):
        office.open_round(
            title="巾帼文明岗", nominee_type="workplace", level=level, awarded_by="妇联"
        )
        path = office.winner(name="县医院护理部")
    reported = {"fact": "posts_county", "number": 10, "day": "2026-03-08", "paper": "表彰决定"}
    office.post("reported", reported | {"organisation_id": COUNTY})
    store.database.lines.delete_many({})
    store.database.months.delete_many({})
    count_cases(context=make_context(store))

    def sentence():
        [posts] = [
            row for row in office.get("reports/2026")["sentences"] if "文明岗" in row["text"]
        ]
        return posts

    assert sentence()["text"] == "表彰县级巾帼文明岗11个、市级巾帼文明岗1个。"
    rows = office.get(sentence()["figures"][0]["lines"].removeprefix("/api/v1/"))["items"]
    assert {row["what"] for row in rows} == {"award", "reported"}
    office.post(f"{path}/revoke", REASON)
    assert sentence()["text"] == "表彰县级巾帼文明岗11个。"


def test_winner_appears_in_documents_and_public_pages_until_revoked(office, visitor):
    round_path = office.open_round(title="最美家庭", nominee_type="family", approval="")
    path = office.winner(name="=周秀英家庭", deeds="孝" * 1300)
    office.nominate(name="吴兰家庭", organisation_id=ELSEWHERE)

    def read(url, by):
        word, excel = (
            io.BytesIO(office.send("GET", f"{url}?format={kind}", by=by).data)
            for kind in ("docx", "xlsx")
        )
        cells = CalamineWorkbook.from_filelike(excel).get_sheet_by_index(0).to_python()
        return Document(word).element.xml, str(cells)

    for text in read(f"{path}/form", "town"):
        assert (text.count("孝"), text.count("（盖章）"), text.count("同意推荐")) == (1300, 3, 1)
    for text in read(f"{round_path}/summary", "town"):
        assert "=周秀英家庭" in text
        assert "吴兰" not in text
    certificate = office.send("GET", f"{path}/certificate", by="organiser").data
    assert "被评为“最美家庭”，特发此证" in Document(io.BytesIO(certificate)).element.xml

    browser = visitor(office.app, id_from("chair"), GRANTS["chair"])
    for page in ("/desk/awards", "/desk/awards/new"):
        assert browser.get(page).html.select("main p a[href^='/office/reports?period=']")
    for page in (round_path, f"{round_path}/summary", path, f"{path}/form", f"{path}/certificate"):
        assert "周秀英家庭" in browser.get(f"/desk/{page}").text
    assert "/desk/nominations" in open_tasks(browser, "registers").text
    public = office.app.test_client()
    pages = (f"/{round_path}", path.replace("nominations", "/awards/certificates"))
    assert all("周秀英" in public.get(page).text for page in pages)
    office.post(f"{path}/revoke", REASON)
    assert not any("周秀英" in public.get(page).text for page in pages)
    assert "已撤销" in public.get(pages[1]).text
    assert office.send("GET", f"{path}/certificate").status_code == 404


@pytest.mark.parametrize(("stage", "status"), [("published", "withdrawn"), ("winner", "awarded")])
def test_a_nominee_without_an_account_is_erased(office, store, visitor, stage, status):
    round_path = office.open_round()
    path = getattr(office, stage)(name=MARKER, deeds=MARKER * 5, workplace=MARKER)
    other = office.nominate()
    scan = {"name": f"{MARKER}.pdf", "content": b64encode(b"%PDF-1.4\n%%EOF").decode()}
    office.post(f"{path}/attach", {"file": scan, "text": MARKER})
    office.post(f"{path}/history/1/corrections", {"text": MARKER})
    assert office.problem(f"{path}/erase", {"confirmed": False}) == "confirmation-missing"
    assert office.send("POST", f"{path}/erase", {"confirmed": True}, "village").status_code == 403

    assert office.post(f"{path}/erase", {"confirmed": True})["status"] == status
    assert MARKER.encode() not in b"".join(map(bson.encode, find_everywhere(store.database)))
    assert store.database["case_files.chunks"].count_documents({}) == 0
    assert (office.last_days(), office.get(other)["name"]) == ([], "周秀英")
    browser = visitor(office.app, id_from("chair"), GRANTS["chair"])
    for page in (round_path, f"{round_path}/summary", path, f"{path}/form", f"{path}/erase"):
        browser.get(f"/desk/{page}", status=200)


def test_erasure_does_not_evade_an_objection(office):
    office.open_round()
    path = office.published()
    office.post(objections_of(path), {"text": "事迹与实际情况不符，请核实。"}, by=None)
    assert office.problem(f"{path}/erase", {"confirmed": True}) == "erasure-awaits-objection"


def test_erasure_keeps_the_date_by_which_a_rejected_nomination_is_archived(office, store, clock):
    office.open_round()
    path = office.nominate(name="", volunteer_id=id_from("volunteer"))
    office.post(f"{path}/reject", REASON)
    erase_nominee(store.database, [id_from("volunteer")])
    rejected = store.database.nominations.find_one()["rejected"]
    assert (rejected["at"], rejected["reason"]) == (clock(), "")


def test_the_excel_form_has_room_for_long_text_and_seals(office):
    office.open_round()
    response = office.send("GET", f"{office.nominate(deeds='孝' * 3000)}/form?format=xlsx")
    sheet = ZipFile(io.BytesIO(response.data)).read("xl/worksheets/sheet1.xml").decode()
    heights = [*map(float, re.findall(r' ht="([\d.]+)"', sheet))]
    assert max(heights) < 409
    assert sum(height for height in heights if height > 130) > 3000 / 36 * 14
    assert [round(heights[row] / 72 * 25.4) for row in (-4, -1)] == [42] * 2  # millimetres
    assert "landscape" not in sheet


def upload_photo(office, path):
    """Add a photo that records its camera as MARKER."""
    picture, exif = io.BytesIO(), Image.Exif()
    exif[ExifTags.Base.Make] = MARKER.encode()
    Image.new("RGB", (1000, 1400), "blue").save(picture, "JPEG", exif=exif)
    photo = {"name": "证件照.jpeg", "content": b64encode(picture.getvalue()).decode()}
    office.post(f"{path}/add_photo", {"photo": photo})


def word_form(office, path):
    return Document(io.BytesIO(office.send("GET", f"{path}/form").data))


def test_the_form_is_a_grid_with_a_photo_and_empty_cells_for_missing_values(office, store):
    office.open_round()
    path = office.nominate(birth_date="1966-04-12", ethnicity="畲族", political_status="群众")
    store.database.nominations.update_one({}, {"$unset": {"education": "", "career": ""}})
    not_a_photo = {"name": "a.jpg", "content": b64encode(b"%PDF-1.4").decode()}
    assert office.problem(f"{path}/add_photo", {"photo": not_a_photo}) == "not-a-photo"
    upload_photo(office, path)
    form = word_form(office, path)
    assert [[cell.text for cell in row.cells[:6]] for row in form.tables[0].rows[:2]] == [
        ["姓名", "周秀英", "性别", "", "出生年月", "1966.04"],
        ["民族", "畲族", "政治面貌", "群众", "学历", ""],
    ]
    [photo] = form.part.package.image_parts
    assert (photo.image.px_height, MARKER.encode() in photo.blob) == (600, False)

    office.post(path, NOMINEE | {"name": "吴桂兰"}, method="PUT")
    assert not word_form(office, path).inline_shapes


def test_the_form_takes_blanks_from_her_profile_but_the_nomination_keeps_no_copy(office, store):
    background = {"ethnicity": "hui", "political_status": "masses", "workplace": MARKER}
    nominee = {"_id": id_from("volunteer")}
    store.database.people.update_one(nominee, {"$set": {"background": background}})
    office.open_round()
    path = office.nominate(name="", volunteer_id=nominee["_id"], political_status="中共党员")

    rows = [[cell.text for cell in row.cells[:4]] for row in word_form(office, path).tables[0].rows]
    assert rows[1] == ["民族", "回族", "政治面貌", "中共党员"]
    assert rows[2][1] == MARKER
    assert MARKER not in str(store.database.nominations.find_one())
    organiser = Identity(id_from("organiser"), "", (Grant("organiser", PATHS[COUNTY]),))
    assert store.replicas.read_backgrounds([nominee["_id"]], organiser) == {}


def test_three_hundred_characters_of_deeds_fit_the_forms_page(office):
    office.open_round()
    form = word_form(office, office.published(deeds="孝" * 300, career="任" * 80))
    [page], [table] = form.sections, form.tables

    def height(cell):
        return sum(
            -(-len(line) // ((cell.width.pt - 6) // run.font.size.pt))
            * paragraph.paragraph_format.line_spacing.mm
            for paragraph in cell.paragraphs
            for run in paragraph.runs
            for line in run.text.splitlines()
        )

    room = page.page_height.mm - page.top_margin.mm - page.bottom_margin.mm
    assert sum(max(row.height.mm, *map(height, row.cells)) + 2 for row in table.rows) < room - 25


def test_a_villagers_form_with_three_seals_leaves_room_on_one_page(office):
    office.open_round()
    form = word_form(office, office.published())
    [page], [table] = form.sections, form.tables
    room = page.page_height.mm - page.top_margin.mm - page.bottom_margin.mm
    assert form.element.xml.count("（盖章）") == 3
    assert sum(row.height.mm + 2 for row in table.rows) < room - 30  # padding, title and caption


def test_papers_state_the_vetting_result_and_whether_the_notice_still_runs(office, clock):
    round_path = office.open_round()
    path = office.published()

    def papers():
        files = (office.send("GET", url).data for url in (f"{path}/form", f"{round_path}/summary"))
        return [Document(io.BytesIO(file)).element.xml for file in files]

    assert "已核实材料，未发现问题（书面材料）" in papers()[0]
    assert all("公示中" in paper and "待审定" not in paper for paper in papers())
    clock.advance(days=14)
    assert all("待审定" in paper for paper in papers())


def test_pages_state_whether_the_notice_still_runs(office, clock, visitor):
    urls = (office.open_round(), office.published(), "nominations?status=on_notice")
    for state in ("公示中", "待审定"):
        browser = visitor(office.app, id_from("chair"), GRANTS["chair"])
        for url in urls:
            badges = browser.get(f"/desk/{url}").html.select("main .badge")
            assert state in [badge.text.strip() for badge in badges], url
        clock.advance(days=14)


def test_the_certificate_has_the_approval_on_its_own_line(office, visitor):
    office.open_round()
    url = f"{office.winner()}/certificate"
    lines = ["周秀英：", "被授予“三八红旗手”称号，特发此证。", "批准文号：省评组函〔2026〕3号"]
    word = Document(io.BytesIO(office.send("GET", url).data))
    assert [line.text for line in word.tables[0].cell(0, 0).paragraphs] == lines
    page = visitor(office.app, id_from("chair"), GRANTS["chair"]).get(f"/desk/{url}")
    assert [line.text for line in page.html.select(".citation p")] == lines


def test_details_for_the_form_are_never_published_and_are_erased(office, store):
    office.open_round()
    details = dict.fromkeys(("ethnicity", "political_status", "education", "career"), MARKER)
    path = office.published(**details)
    upload_photo(office, path)
    notice = office.app.test_client().get(path.replace("nominations", "/awards/notices")).text
    assert NOMINEE["deeds"] in notice
    assert MARKER not in notice + str(office.get(path, "organiser"))
    assert word_form(office, path).element.xml.count(MARKER) == 4
    office.post(f"{path}/erase", {"confirmed": True})
    assert MARKER.encode() not in b"".join(map(bson.encode, find_everywhere(store.database)))
    assert store.database["case_files.chunks"].count_documents({}) == 0
    assert not word_form(office, path).inline_shapes


@pytest.mark.parametrize(
    ("name", "title", "size"), [("李梅", "好人", 30), ("长" * 60, "奖" * 60, 18)]
)
def test_the_certificate_is_landscape_and_its_text_shrinks_to_fit(office, name, title, size):
    office.open_round(title=title)
    response = office.send("GET", f"{office.winner(name=name)}/certificate")
    certificate = Document(io.BytesIO(response.data))
    [page], [run] = certificate.sections, certificate.tables[0].cell(0, 0).paragraphs[0].runs
    assert page.page_width > page.page_height
    assert (run.text, run.font.size.pt) == (f"{name}：", size)


def test_a_coordinator_is_warned_that_nominating_rules_out_deciding(office, visitor):
    office.open_round()
    browser = visitor(office.app, id_from("chair"), GRANTS["chair"], language="en")
    assert "cannot decide" in browser.get(f"/desk/nominations/new?award_id={office.award_id}")
    assert "Ask another coordinator" in browser.get(f"/desk/{office.nominate(by='chair')}")
    assert "Ask another coordinator" not in browser.get(f"/desk/{office.nominate(name='吴桂兰')}")


@pytest.mark.parametrize(
    "text",
    ["电话13905751234。", "139 0575 1234", "１３９－０５７５－１２３４", "11010519491231002X"],
)
def test_a_phone_or_id_number_is_kept_out_of_the_published_text(office, text):
    office.open_round()
    for field in ("deeds", "workplace"):
        assert office.problem("nominations", office.nominee(**{field: text})) == "private-number"
    path = office.nominate(deeds="2015-2026年捐款13000元，服务1500小时，热线12338。")
    assert office.problem(path, NOMINEE | {"deeds": text}, method="PUT") == "private-number"


def test_the_name_is_required_where_no_profile_can_supply_it(office, visitor):
    office.open_round()
    for by, is_required in (("volunteer", True), ("organiser", False)):
        browser = visitor(office.app, id_from(by), GRANTS[by])
        page = browser.get(f"/desk/nominations/new?award_id={office.award_id}")
        assert page.html.select_one("input[name=name]").has_attr("required") == is_required


def test_a_nominations_attachment_keeps_its_uploaded_name(office):
    office.open_round()
    path = office.nominate()
    office.post(f"{path}/attach", {"file": {"name": "事迹.txt", "content": "YQ=="}})
    [entry] = [row for row in office.get(f"{path}/history")["items"] if "file" in row["values"]]
    key = entry["values"]["file"]["attachment_id"]
    header = office.send("GET", f"{path}/attachments/{key}").headers["Content-Disposition"]
    assert header == f"attachment; filename=\"{key}.txt\"; filename*=UTF-8''%E4%BA%8B%E8%BF%B9.txt"


@pytest.mark.parametrize("typed", ["", MARKER], ids=["from her profile", "typed"])
def test_no_paper_or_notice_has_the_workplace_of_a_woman_who_is_left_off(
    office, store, deliver, typed
):
    key = id_from("volunteer")
    background = {"ethnicity": "hui", "workplace": MARKER}
    store.database.people.update_one({"_id": key}, {"$set": {"background": background}})
    store.left_off_names.keep([left_off_list(key)])
    office.open_round()
    path = office.vetted(name="", volunteer_id=key, workplace=typed)
    report_minutes(store, deliver, path, 60)
    office.post(f"{path}/publish")

    form = str([cell.text for row in word_form(office, path).tables[0].rows for cell in row.cells])
    assert "回族" in form
    assert MARKER not in form
    [notice] = office.get("awards/notices", None)["items"]
    assert not notice["unit"]


def test_the_first_of_many_attachments_is_still_listed(office, visitor):
    office.open_round()
    path = office.nominate()
    for number in range(51):
        office.post(f"{path}/attach", {"file": {"name": f"第{number}份.txt", "content": "YQ=="}})
    page = visitor(office.app, id_from("chair"), GRANTS["chair"]).get(f"/desk/{path}")
    assert "第0份.txt" in page.text
