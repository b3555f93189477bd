"""The guarantees of shared/cases, on the confidential type in consultations.py.

MEMBER and COLLEAGUE are the town's team, which handles the case. SUPERVISOR is on the county's team
above it, and sees only metadata (number and progress) until she gives a reason. NEIGHBOUR is on
another town's team, ADMINISTRATOR is on none, and LAWYER has no role. SYSTEM is a background job.
MARKER is confidential text that must never be stored or logged in clear.

``cases`` is the repository of consultations, and ``case_id`` a case that MEMBER created.
``site.api`` (as MEMBER by default) and ``site.browser`` reach it over HTTP. ERRANDS is a type that
is not confidential, and LOANS one whose steps can be repeated and reopened.
"""

import base64
import textwrap
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from webtest import Upload
from werkzeug.http import parse_options_header

import shared.cases
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.store import Store
from shared.cases import (
    ANONYMOUS,
    NOTE,
    SYSTEM,
    Access,
    Anonymous,
    CaseRepository,
    Deadline,
    File,
    Policy,
    RolePolicy,
    working_days,
)
from shared.cases.refusals import (
    ActionNotAllowed,
    CaseLocked,
    EncryptionNotConfigured,
    ExtensionTooLong,
    FieldMissing,
    NoSuchCase,
    StepTaken,
    UnknownLinkedCase,
    UnknownPerson,
)
from shared.contracts.registers import TasksDue
from shared.ids import id_from
from shared.observability import logs
from shared.security.auth import NotVouched, OutOfScope
from tests.integration.registers.confidential_cases.consultations import (
    CONSULTATIONS,
    ERRANDS,
    TEAMS,
)
from tests.integration.registers.confidential_cases.repository_helpers import (
    ADMINISTRATOR,
    COLLEAGUE,
    COUNTY,
    KEYS,
    LAWYER,
    LOANS,
    MARKER,
    MEMBER,
    NEIGHBOUR,
    OTHER_TOWN,
    PATHS,
    PHONE,
    SUPERVISOR,
    TEXT,
    TOWN,
    URL,
    VALUES,
    cases,
    command,
    context,
    dump,
    site,
)

__all__ = ["cases", "context", "site"]


@pytest.fixture
def case_id(cases):
    return cases.create(VALUES, by=MEMBER)["_id"]


def leave_team(context, user):
    context.store.database[TEAMS].update_many({}, {"$pull": {"members": user.volunteer_id}})


def assert_hidden(cases, case_id, by, refusal=NoSuchCase):
    """Assert that no list shows ``by`` a case, and that every method calls this one missing."""
    assert cases.page(by=by)["items"] == cases.own_page(by=by)["items"] == []
    assert cases.count(by=by) == 0
    assert list(cases.export({}, "audit", by=by)) == []
    for method, *arguments in (
        [cases.get],
        [cases.get_for_edit],
        [cases.history],
        [cases.permissions],
        [cases.access_log],
        [cases.reveal, "name"],
        [cases.attachment, "file"],
        [cases.edit, {}],
        [cases.apply, "note", TEXT],
        [cases.correct, 1, "text"],
        [cases.request_access, "reason"],
    ):
        with pytest.raises(refusal):
            method(case_id, *arguments, by=by)


def test_the_default_policy_denies_everything(context, case_id):
    cases = CaseRepository(replace(CONSULTATIONS, policy=Policy()), context)
    before = dump(context)
    assert_hidden(cases, case_id, ADMINISTRATOR)
    with pytest.raises(ActionNotAllowed):
        cases.create(VALUES | {"letter": File("a.pdf", b"%PDF")}, by=ADMINISTRATOR)
    assert dump(context) == before


def test_outsiders_and_untrusted_accounts_see_nothing(context, cases, case_id):
    for user in (ADMINISTRATOR, NEIGHBOUR, LAWYER, ANONYMOUS):
        assert_hidden(cases, case_id, user)
    for user in (MEMBER, NEIGHBOUR):
        assert_hidden(cases, case_id, replace(user, provisional=True), NotVouched)
    assert len(cases.own_page(by=MEMBER)["items"]) == 1
    context.store.database.people.update_one({"number": "V1"}, {"$set": {"status": "suspended"}})
    assert_hidden(cases, case_id, MEMBER)


def test_exclusion_overrides_every_rule(cases, case_id):
    cases.request_access(case_id, "review", by=SUPERVISOR)
    for user in (COLLEAGUE, SUPERVISOR):
        cases.edit(case_id, {"accused_id": user.volunteer_id}, by=MEMBER)
        assert_hidden(cases, case_id, user)
    with pytest.raises(UnknownPerson):
        cases.create(VALUES | {"accused_id": MEMBER.volunteer_id}, by=LAWYER)


def test_metadata_can_neither_show_nor_filter_by_content(cases):
    case = cases.create(VALUES | {"dangers": ["minor"], "received_on": "2026-09-18"}, by=MEMBER)
    cases.apply(case["_id"], "answer", TEXT, by=MEMBER)
    [view] = cases.page(by=SUPERVISOR)["items"]
    assert view == cases.get(case["_id"], by=SUPERVISOR)
    assert view.keys() == {
        "_id",
        "at",
        "number",
        "status",
        "next_due",
        "received_on",
        "organisation_id",
        "organisation_path",
    }
    assert cases.history(case["_id"], by=SUPERVISOR, transitions=["answer"])["items"] == []
    for where in (
        {"dangers": "minor"},
        {"$or": [{"dangers": "minor"}]},
        cases.lookup_filter("phone", "+86 138-0000-0421"),
        cases.lookup_filter("name", f"小 {MARKER}"),
    ):
        assert (cases.count(where, by=MEMBER), cases.count(where, by=SUPERVISOR)) == (1, 0)
        assert cases.find(where, by=SUPERVISOR, limit=1) == []
    assert cases.count(cases.lookup_filter("number", "2026-0001"), by=SUPERVISOR) == 1
    with pytest.raises(ActionNotAllowed):
        cases.reveal(case["_id"], "name", by=SUPERVISOR)


def test_a_reason_opens_a_case_read_only_for_an_hour(cases, case_id, clock):
    with pytest.raises(FieldMissing):
        cases.request_access(case_id, " ", by=SUPERVISOR)
    assert cases.request_access(case_id, "complaint", by=SUPERVISOR)["story"] == VALUES["story"]
    with pytest.raises(ActionNotAllowed):
        cases.apply(case_id, "note", TEXT, by=SUPERVISOR)
    assert list(cases.export({}, "copy", by=SUPERVISOR)) == []
    assert cases.history(case_id, by=MEMBER)["items"][0].values == {"reason": "complaint"}
    clock.advance(hours=1)
    assert cases.get(case_id, by=SUPERVISOR).access is Access.METADATA


def test_an_adviser_adds_notes_until_the_invitation_ends(cases, case_id, clock):
    invitation = {"adviser_id": LAWYER.volunteer_id, "until": "2026-09-28"}
    cases.apply(case_id, "invite", invitation, by=MEMBER)
    assert [item.name for item in cases.permissions(case_id, by=LAWYER).transitions] == ["note"]
    cases.apply(case_id, "note", TEXT, by=LAWYER)
    # History entries are numbered: 1 is the member's invitation, 2 the lawyer's note.
    cases.correct(case_id, 2, "own entry", by=LAWYER)
    with pytest.raises(ActionNotAllowed):
        cases.correct(case_id, 1, "someone else's entry", by=LAWYER)
    clock.advance(days=1)
    assert_hidden(cases, case_id, LAWYER)


def test_a_hand_over_moves_access_and_keeps_the_deadline(cases, case_id, clock):
    due = cases.apply(case_id, "offer", {"to_id": OTHER_TOWN}, by=MEMBER)["next_due"]
    clock.advance(days=3)
    with pytest.raises(ActionNotAllowed):
        cases.request_access(case_id, "curious", by=NEIGHBOUR)
    with pytest.raises(ActionNotAllowed):
        cases.apply(case_id, "take_over", by=SUPERVISOR)
    case = cases.apply(case_id, "take_over", by=NEIGHBOUR)
    assert (case["story"], case["next_due"]) == (VALUES["story"], due)
    assert_hidden(cases, case_id, MEMBER)


def test_anonymous_callers_get_receipts_and_only_shared_replies(cases):
    with command("a key that two clients chose"):
        first, again = (cases.create(VALUES, by=ANONYMOUS) for _ in range(2))
        other = cases.create(VALUES | {"story": "another"}, by=Anonymous("receipt"))
    assert first == again
    assert first.keys() == {"_id", "number", "at"}
    assert other["number"] == "咨2026-0002"
    cases.apply(other["_id"], "add", TEXT, by=Anonymous("receipt"))
    with pytest.raises(ActionNotAllowed):
        cases.apply(other["_id"], "take_over", by=Anonymous("receipt"))
    cases.apply(other["_id"], "answer", {"text": "reply"}, by=MEMBER)
    [entry] = cases.history(other["_id"], by=Anonymous("receipt"))["items"]
    assert (entry.values, entry.by) == ({"text": "reply"}, None)
    assert_hidden(cases, other["_id"], Anonymous("wrong"))


def test_masks_are_lifted_only_with_an_entry_in_the_access_log(cases, case_id):
    [row] = cases.page(by=MEMBER)["items"]
    assert (row["name"], row["phone"]) == ("李**", "138****0421")
    assert MARKER not in str(dict(row))
    cases.edit(case_id, {"name": "李**", "phone": "13900000422"}, by=MEMBER)
    assert cases.history(case_id, by=SYSTEM)["items"][0].previous == {"phone": "138****0421"}
    assert cases.count(cases.lookup_filter("phone", PHONE), by=MEMBER) == 0
    assert cases.reveal(case_id, "name", "call back", by=COLLEAGUE) == VALUES["name"]
    with pytest.raises(FieldMissing):
        cases.export({}, by=MEMBER)
    assert [case["phone"] for case in cases.export({}, "court", by=MEMBER)] == ["+8613900000422"]
    log = cases.access_log(case_id, by=MEMBER, limit=2)["items"]
    assert [(entry["by"], entry["action"], entry["reason"]) for entry in log] == [
        (MEMBER.volunteer_id, "export", "court"),
        (COLLEAGUE.volunteer_id, "reveal", "call back"),
    ]


def test_a_retried_command_applies_each_of_its_actions_once(cases):
    for _ in range(2):
        with command("retried"):
            case_id = cases.create(VALUES, by=MEMBER)["_id"]
            for name, text in (("note", "first"), ("note", "second"), ("answer", "done")):
                cases.apply(case_id, name, {"text": text}, by=MEMBER)
            cases.correct(case_id, 1, "corrected", by=MEMBER)
    with pytest.raises(StepTaken):
        cases.apply(case_id, "note", TEXT, by=MEMBER)
    assert cases.apply(case_id, "reopen", by=MEMBER)["closed"] is None
    page = cases.history(case_id, by=MEMBER, limit=2)
    entries = page["items"] + cases.history(case_id, by=MEMBER, cursor=page["next_cursor"])["items"]
    texts = [entry.values.get("text") for entry in entries]
    assert texts == [None, "corrected", "done", "second", "first"]


def test_concurrent_writes_lose_nothing_and_lists_merge_the_rules(cases, case_id, clock):
    def work(index):
        cases.apply(case_id, "note", {"text": str(index)}, by=MEMBER)
        cases.create(VALUES | {"organisation_id": (COUNTY, TOWN)[index % 2]}, by=MEMBER)

    with ThreadPoolExecutor(2) as threads:
        list(threads.map(work, range(4)))
    assert [entry.sequence for entry in cases.history(case_id, by=MEMBER)["items"]] == [4, 3, 2, 1]
    for order in ("newest", "due"):
        listed, cursor = [], None
        for _ in range(3):
            page = cases.page(by=SUPERVISOR, order=order, cursor=cursor, limit=2)
            listed, cursor = listed + page["items"], page["next_cursor"]
        assert cursor is None
        assert sorted(case["number"] for case in listed) == [f"咨2026-000{n}" for n in range(1, 6)]
        assert all(case.has_content == (case["organisation_id"] == COUNTY) for case in listed)
    # Numbering restarts at the local New Year.
    clock.now = datetime(2026, 12, 31, 16, tzinfo=UTC)
    assert cases.create(VALUES, by=MEMBER)["number"] == "咨2027-0001"


def test_deadlines_start_extend_and_end(cases, context):
    """Acceptance is due 15 days from receipt, and the answer 60 from acceptance (28 September).

    The answer's deadline can be extended by 30 days in all.
    """

    def due(case):
        return f"{case['next_due'].astimezone(context.zone):%m-%d %H:%M}"

    case = cases.create(VALUES | {"received_on": "2026-09-18"}, by=MEMBER)
    case_id = case["_id"]
    assert due(case) == "10-03 23:59"
    assert due(cases.apply(case_id, "accept", by=MEMBER)) == "11-27 23:59"
    assert due(cases.apply(case_id, "extend", TEXT | {"days": 30}, by=MEMBER)) == "12-27 23:59"
    with pytest.raises(ExtensionTooLong):
        cases.apply(case_id, "extend", TEXT | {"days": 1}, by=MEMBER)
    cases.update(case_id, lambda change: change.set_deadline("answer", change.at), by=SYSTEM)
    assert due(cases.apply(case_id, "note", TEXT, by=MEMBER)) == "09-28 10:00"
    cases.apply(case_id, "answer", TEXT, by=MEMBER)
    assert cases.page(by=MEMBER, order="due")["items"] == []
    notice = Deadline("notice", "公示", "Notice", within=working_days(5), met_by=("note",))
    errands = CaseRepository(replace(ERRANDS, deadlines=(notice,)), context)
    # 1 to 7 October are holidays, and Saturday the 10th is a working day in China.
    assert due(errands.create({"organisation_id": TOWN}, by=MEMBER)) == "10-10 23:59"


def test_only_the_system_escalates_and_the_deadline_repeats(cases, clock):
    """An open case with a danger is due to escalate every 30 minutes until it is accepted."""
    case_id = cases.create(VALUES | {"dangers": ["minor"]}, by=MEMBER)["_id"]
    with pytest.raises(ActionNotAllowed):
        cases.apply(case_id, "escalate", by=MEMBER)
    assert cases.count({"next_due": {"$lte": clock.advance(minutes=30)}}, by=SYSTEM) == 1
    case = cases.apply(case_id, "escalate", by=SYSTEM)
    assert case["next_due"] == clock.now + timedelta(minutes=30)
    assert "alert" not in cases.apply(case_id, "accept", by=MEMBER)["deadlines"]


def test_rotation_keeps_cases_readable_and_a_missing_key_refuses(context, case_id):
    database = context.store.database
    assert Store(database, KEYS | {2: b"2" * 32}).data_keys.renew() == 2
    cases = CaseRepository(CONSULTATIONS, replace(context, store=Store(database, {2: b"2" * 32})))
    assert cases.get(case_id, by=MEMBER)["story"] == VALUES["story"]
    assert cases.count(cases.lookup_filter("phone", PHONE), by=MEMBER) == 1
    keyless = CaseRepository(CONSULTATIONS, replace(context, store=Store(database)))
    with pytest.raises(EncryptionNotConfigured):
        keyless.create(VALUES, by=MEMBER)


def test_locking_hides_the_content_and_destroying_erases_it(context, cases, case_id):
    database = context.store.database
    cases.apply(case_id, "attach", {"file": File("a.pdf", b"%PDF")}, by=MEMBER)
    for method in (cases.lock, cases.unlock, cases.destroy, cases.update):
        with pytest.raises(ActionNotAllowed):
            method(case_id, by=MEMBER)
    with pytest.raises(StepTaken):
        cases.destroy(case_id, by=SYSTEM)
    assert cases.lock(case_id, by=SYSTEM)["next_due"] is None
    cases.update(case_id, lambda change: change.record.update(story=MARKER), by=SYSTEM)
    for user in (MEMBER, SYSTEM):
        assert cases.get(case_id, by=user).access is Access.METADATA
        assert cases.history(case_id, by=user)["items"] == [*cases.export({}, "x", by=user)] == []
        with pytest.raises(CaseLocked):
            cases.reveal(case_id, "name", by=user)
        with pytest.raises(CaseLocked):
            cases.apply(case_id, "note", TEXT, by=user)
    assert cases.count(cases.lookup_filter("phone", PHONE), by=MEMBER) == 0
    case = cases.unlock(case_id, by=SYSTEM)
    assert (case["story"], bool(case["next_due"])) == (VALUES["story"], True)
    copy = database.consultations.find_one()
    for method in (cases.lock, cases.destroy, cases.destroy):
        method(case_id, by=SYSTEM)
    assert b"encrypted" not in dump(context)
    assert b"_lookups" not in dump(context)
    assert database["case_files.chunks"].count_documents({}) == 0
    with pytest.raises(CaseLocked):
        cases.unlock(case_id, by=SYSTEM)
    # Restoring the document does not help, because its encryption key is gone.
    database.consultations.replace_one({}, copy)
    with pytest.raises(CaseLocked):
        cases.get(case_id, by=MEMBER)


def test_hooks_cannot_publish_or_count_confidential_text(context):
    def create(hook, **values):
        cases = CaseRepository(replace(CONSULTATIONS, on_save=hook), context)
        return cases.create(VALUES | values, by=MEMBER)

    def publish(name):
        data = {"volunteer_id": MEMBER.volunteer_id, "last_day": "2026-10-01"}
        return lambda change: change.publish(TasksDue, titles=[change.record[name]], **data)

    for name in ("story", "phone"):
        with pytest.raises(ValueError, match="cannot publish"):
            create(publish(name))
    with pytest.raises(ValueError, match="set_facts"):
        create(lambda change: replace_fact_rows(change, {"row": {"what": "session"}}))
    with pytest.raises(ValueError, match="does not accept"):
        create(None, undeclared=MARKER)
    assert create(publish("number"))["number"] == "咨2026-0001"


@pytest.mark.parametrize(
    "mistake",
    [
        {"policy": RolePolicy()},
        {"confidential": False},
        {"list_fields": ("unknown",)},
        {"transitions": (*CONSULTATIONS.transitions, NOTE)},
        {"transitions": (*CONSULTATIONS.transitions, replace(NOTE, name="story"))},
    ],
)
def test_unsafe_declarations_fail_at_import(mistake):
    with pytest.raises(ValueError, match="case type consultation"):
        replace(CONSULTATIONS, **mistake)


def test_links_show_only_to_readers_of_their_target(context, case_id, site):
    errands = CaseRepository(ERRANDS, context)
    with pytest.raises(UnknownLinkedCase):
        errands.create({"organisation_id": TOWN, "source_id": case_id}, by=SUPERVISOR)
    new = f"/desk/errands/new?organisation_id={TOWN}&source_id={case_id}"
    page = site.browser(MEMBER).get(new).forms[0].submit().follow()
    assert f"{URL}/{case_id}" in page.text
    assert case_id not in site.browser(ADMINISTRATOR).get(page.request.path).text
    assert errands.find_one({}, by=SUPERVISOR)["source_id"] is None


def test_the_api_stores_no_text_and_replays_nothing_to_a_former_member(context, cases, site):
    file = {"name": f"{MARKER}.txt", "content": base64.b64encode(MARKER.encode() * 10**5).decode()}
    body = VALUES | {"letter": file, "aid": 19.99, "dangers": ["minor", "minor"]}
    case = site.api("POST", "", body).json
    assert (case["aid"], case["dangers"], case["masked"]) == (19.99, ["minor"], ["name", "phone"])
    path = f"/{case['consultation_id']}"
    # Money is entered in yuan and stored in fen (0.01 yuan).
    assert cases.find_one({}, by=SYSTEM)["aid"] == 1999
    tag = site.api("GET", path).headers["ETag"]
    for method, suffix, values, user in (
        ("PUT", "", {"story": MARKER * 2}, MEMBER),
        ("POST", "/attach", {"file": file, **TEXT}, MEMBER),
        ("POST", "/history/2/corrections", TEXT, MEMBER),
        ("POST", "/request-access", {"reason": MARKER}, SUPERVISOR),
        ("POST", "/reveal", {"field": "name", "reason": MARKER}, MEMBER),
        ("POST", "/note", TEXT, MEMBER),
        ("GET", "/history", None, MEMBER),
        ("GET", "/accesses", None, MEMBER),
        ("GET", f"/attachments/{case['letter']['attachment_id']}", None, MEMBER),
    ):
        response = site.api(method, path + suffix, values, user)
        assert response.status_code == 200, response.text
        assert MARKER in str(response.json or response.text)
        hidden = site.api(method, path + suffix, values, ADMINISTRATOR).json
        missing = site.api(method, f"/{'0' * 24}{suffix}", values, ADMINISTRATOR).json
        assert (hidden["status"], hidden["detail"]) == (404, missing["detail"])
    letter = site.api("GET", f"{path}/attachments/{case['letter']['attachment_id']}", None, MEMBER)
    saved_as = parse_options_header(letter.headers["Content-Disposition"])[1]["filename"]
    assert case["letter"]["attachment_id"] in saved_as
    assert site.api("PUT", path, {"story": "x"}, COLLEAGUE, **{"If-Match": tag}).status_code == 412
    assert len(site.api("POST", "/search", {"index": "phone", "text": PHONE}).json["items"]) == 1
    assert site.api("GET", "?order=due").json.keys() == {"items", "next_cursor"}
    leave_team(context, MEMBER)
    receipt = site.api("POST", "", body).json
    assert receipt.keys() == {"consultation_id", "number", "at", "access", "masked"}
    assert receipt["number"] == case["number"]
    assert site.api("POST", f"{path}/note", TEXT).status_code == 404
    stored = dump(context)
    assert MARKER.encode() not in stored
    assert PHONE.encode() not in stored
    assert context.store.database.idempotency.count_documents({}) == 0
    assert context.store.database["case_files.files"].count_documents({}) == 2


def test_bad_input_names_its_field_and_stores_no_case(context, cases, site):
    valid = VALUES | {"letter": {"name": "a.pdf", "content": "YQ=="}}
    for name, value in (
        ("aid", 1.005),
        ("aid", -1),
        ("own", {"Unknown": "x"}),
        ("aid", "5"),
        ("phone", "138****0421"),
        ("dangers", ["other"]),
        ("children", [{"name": "a", "age": 1}] * 6),
        ("children", [{"age": 1}]),
        ("letter", {"name": "a.exe", "content": "YQ=="}),
        ("letter", {"name": "a.pdf", "content": ""}),
        ("letter", {"name": "a.pdf", "content": "文"}),
    ):
        response = site.api("POST", "", valid | {name: value})
        assert response.status_code == 422, name
        assert response.json["errors"][0]["field"].startswith(name)
    assert cases.count(by=SYSTEM) == 0
    assert context.store.database["case_files.files"].count_documents({}) == 0


def test_the_pages_take_a_case_from_intake_to_answer(context, cases, site):
    browser = site.browser(MEMBER)
    page = browser.get(f"{URL}/new?story=prefilled&organisation_id={TOWN}")
    assert page.html.select_one("main form")["autocomplete"] == "off"
    form = page.forms[0]
    assert form["story"].value == ""
    entered = {"story": f"<b>{MARKER}", "name": "李梅", "phone": PHONE, "aid": "1.2万元"}
    for name, value in (entered | {"children.2.name": "小雨", "accused_id": "V4"}).items():
        form[name] = value
    page = form.submit(status=422)
    assert page.html.find(id="e-children.0.age")
    form = page.forms[0]
    form["children.0.age"], form["letter"] = "7", Upload("letter.txt", b"evidence")
    page = form.submit().follow()
    url, details = page.request.path, page.html.select_one("dl").text
    assert page.html.h1.text == "咨2026-0001"
    for text in (f"<b>{MARKER}", "李**", "138****0421", "12,000 yuan", "小雨 · Age: 7", "Wang V4"):
        assert text in details
    assert "/office/people/" not in str(page.html.main)
    assert page.click("letter.txt").body == b"evidence"
    [reveal] = (form for form in page.forms.values() if form.html.select("[value=phone]"))
    revealed = reveal.submit().text
    assert (PHONE in revealed, "李梅" in revealed) == (True, False)
    form = page.click("Edit").forms[0]
    form["aid"] = "0.5"
    assert "12,000 yuan → 0.50 yuan" in form.submit().follow().text
    assert cases.history(url[-24:], by=SYSTEM)["items"][0].values == {"aid": 50}
    late_note, answer = page.click("Add note").forms[0], page.click("Answer").forms[0]
    late_note["text"] = answer["text"] = MARKER
    form = answer.submit().follow().click("Amend").forms[0]
    assert late_note.submit(status=409).forms[0]["text"].value == MARKER
    form["text"] = MARKER
    assert "Corrected in entry 3" in form.submit().follow().text
    assert "Revealed · Phone" in page.click("Access log").text
    form = browser.get(URL).forms["search"]
    form["index"], form["text"] = "name", "李梅"
    assert "咨2026-0001" in form.submit().text
    page = site.browser(SUPERVISOR).get(url)
    assert MARKER not in page.text
    page.forms["request-access"]["reason"] = MARKER
    assert "小雨" in page.forms["request-access"].submit().follow().text
    for suffix in ("", "/change", "/note", "/history/1", "/accesses", "/attachments/1"):
        site.browser(ADMINISTRATOR).get(url + suffix, status=404)
    assert MARKER.encode() not in dump(context)
    cases.lock(url[-24:], by=SYSTEM)
    assert "This record is locked" in browser.get(url).text


def test_exceptions_are_logged_without_their_message(site, monkeypatch, capsys):
    monkeypatch.setitem(vars(CONSULTATIONS), "on_save", lambda change: int(change.record["story"]))
    logs.configure("registers")
    form = site.browser(MEMBER).get(f"{URL}/new?organisation_id={TOWN}").forms[0]
    form["story"] = MARKER
    form.submit(status=500)
    logs.logger().warning("job failed", reason=KeyError(MARKER))
    logged = capsys.readouterr().err
    with capsys.disabled():
        logs.configure("registers")
    assert "ValueError: [redacted]" in logged
    assert "writer.py" in logged
    assert MARKER not in logged


def test_a_restriction_applies_to_own_cases_and_never_replaces_the_requested_id(context):
    loans = CaseRepository(LOANS, context)
    first, second = (loans.create({"organisation_id": TOWN}, by=MEMBER)["_id"] for _ in range(2))
    with pytest.raises(OutOfScope):
        loans.create({"organisation_id": TOWN}, by=replace(MEMBER, grants=()), case_id=first)
    loans = CaseRepository(
        replace(
            LOANS, policy=replace(LOANS.policy, restriction=lambda by: {"_id": {"$in": [first]}})
        ),
        context,
    )
    with pytest.raises(NoSuchCase):
        loans.get(second, by=MEMBER)
    assert [case["_id"] for case in loans.own_page(by=MEMBER)["items"]] == [first]


def test_a_record_of_an_earlier_release_keeps_its_decision_in_the_history(context, site, clock):
    loans, case_id = CaseRepository(LOANS, context), id_from("released")
    decision = {"by": COLLEAGUE.volunteer_id, "at": clock.now}
    record = {"_id": case_id, "organisation_path": PATHS[TOWN], "closed": decision, **decision}
    context.store.database.plain_loans.insert_one(record)
    loans.apply(case_id, "reopen", by=MEMBER)
    form = site.browser(MEMBER).get(f"/desk/loans/{case_id}").forms[0]
    form["verdict"] = "extend"
    form.submit(status=303)
    history = loans.history(case_id, by=MEMBER)["items"]
    assert [entry.transition for entry in history] == ["extend", "reopen", "close"]


def test_the_example_in_the_package_docstring_works(context):
    names = dict(vars(shared.cases))
    example = shared.cases.__doc__.partition("::\n")[2].partition("\n``routes")[0]
    exec(textwrap.dedent(example), names)  # noqa: S102
    loans = CaseRepository(names["LOANS"], context)
    loan = loans.create({"title": "Tent", "organisation_id": TOWN}, by=MEMBER)
    assert loans.apply(loan["_id"], "lend", by=COLLEAGUE)["lent_on"] == "2026-09-28"
