"""Families, pairings, visits and gifts.

A pairing assigns a volunteer or team to visit a family or a village. A screening is a background
check (``checked_on``), which visitors of children need and which lasts a year. A pause bars a
volunteer from visiting. MOTHER and CHILD are identity card numbers, and the clock starts on 28
September 2026.

``village`` (village.py) calls the API and opens pages as ``director``, the village's coordinator,
unless another caller is given: ``county`` is on the county's desk for confidential cases, and
``neighbour`` coordinates another town. ``refusal`` returns the problem type of a refused POST.
``add_family`` registers 李秀兰 unless given another name.
"""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

from services.registers.consumers import handlers
from services.registers.store.inventory import INVENTORY
from shared.contracts.volunteers import VolunteerChanged
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.privacy import download
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, TOWN, VILLAGE, add_person
from tests.integration.registers.families.village import TEAM, identity_number
from tests.support.gathering import open_tasks
from tests.unit.registers.sample_events import event

MOTHER, CHILD = identity_number("19800305"), identity_number("20170601", 1)
SON = {"name": "李小军", "identity_number": CHILD}


def due_names(village):
    """Return the families' names in the order in which their visits are due."""
    first = village.get("families/due?limit=2")
    rest = village.get(f"families/due?cursor={first['next_cursor']}")
    return [family["name"] for family in first["items"] + rest["items"]]


def test_only_local_coordinators_read_a_family(village):
    path = f"families/{village.add_family(identity_number=MOTHER, address='桥头3号')}"
    family = village.get(path)
    assert (family["birth_date"], family["sex"]) == ("1980-03-05", "female")
    assert family["address"] == "桥**"
    administrator = add_person(village.database, "网管", VILLAGE, "administrator")
    for outsider in (village.county, administrator):
        assert not village.get(path, outsider).keys() & {"name", "types", "address"}
        assert village.get("families/due", outsider)["items"] == []
    assert not village.can_open(path, village.neighbour)
    assert not village.can_open(path, village.add_volunteer("路人"))
    merger = {"$set": {"successor_id": OTHER_TOWN, "status": "closed"}}
    village.database.organisations.update_one({"_id": VILLAGE}, merger)
    assert village.get(path, village.neighbour)["name"] == "李秀兰"


def test_the_level_above_takes_over_the_families_of_a_closed_village_without_a_coordinator(village):
    family_id = village.add_family()
    town = add_person(village.database, "镇主席", TOWN, "coordinator")

    def readers(status, roles):
        village.database.organisations.update_one({"_id": VILLAGE}, {"$set": {"status": status}})
        village.replicate(village.director, roles=roles)
        others = (town, village.county, village.neighbour)
        return [person for person in others if village.get("families/due", person)["items"]]

    assert readers("closed", [{"role": "coordinator", "organisation_id": VILLAGE}]) == []
    assert readers("active", []) == []
    assert readers("closed", []) == [town]
    village.post(f"families/{family_id}/close", town, reason="迁出本村")


def test_only_readers_of_an_open_family_record_a_visit_to_it(village):
    visit = {"family_id": village.add_family(), "outcome": "seen"}
    for outsider in (village.county, village.neighbour):
        assert village.refusal("visits", outsider, **visit) == "unknown-linked-case"
    village.post("visits", **visit)
    village.post(f"families/{visit['family_id']}/close", reason="已迁出")
    assert village.refusal("visits", **visit) == "care-ended"


def test_invalid_and_duplicate_families_are_refused(village):
    village.add_family(identity_number=MOTHER, members=[SON])
    for values, problem in (
        ({"name": "李 秀兰"}, "duplicate-family"),
        (
            {"name": "小军", "identity_number": f"{CHILD[:6]} {CHILD[6:]}", "consent": "duty"},
            "duplicate-family",
        ),
        ({"identity_number": MOTHER[:-1]}, "identity-number-invalid"),
        ({"identity_number": MOTHER, "sex": "male"}, "differs-from-identity-number"),
        ({"name": "甲", "members": [{"name": "甲"}]}, "member-listed-twice"),
        ({"birth_date": "2020-01-01", "consent": "self"}, "guardian-must-consent"),
        ({"seen_before": "2026-09-29"}, "date-not-in-past"),
    ):
        assert village.refusal("families", **village.family(**values)) == problem
    assert "家2026-0001" in village.call("POST", "families", json=village.family()).json["detail"]
    # A different date of birth makes her a namesake, not a duplicate.
    village.add_family(birth_date="1950-01-01")
    assert len(village.get("families")["items"]) == 2


def test_a_family_without_a_type_is_refused_with_a_request_to_choose_one(village):
    response = village.call("POST", "families", json=village.family(types=[]))
    assert response.json["errors"] == [{"field": "types", "message": "请至少选择一项。"}]


def test_concurrent_duplicates_are_stored_once(village):
    family_id = village.add_family(identity_number=MOTHER)
    for path, body in {
        "families": village.family("王桂花"),
        "gifts": {"family_id": family_id, "kind": "cancer", "cash": 10000},
        "visits": {"family_id": family_id, "outcome": "seen"},
        "pairings": {"family_id": family_id, "team_id": TEAM},
    }.items():
        with ThreadPoolExecutor() as pool:
            calls = [pool.submit(village.call, "POST", path, json=body) for _ in range(2)]
        assert sorted(call.result().status_code for call in calls) == [201, 409], path


def test_only_a_visit_in_person_postpones_the_next_due_visit(village):
    """Families never seen come first, then those unseen for longest. Phoning does not count."""
    village.add_family("乙", seen_before="2026-09-01", every_days=1)
    family_id = village.add_family("甲", seen_before="2026-06-01", every_days=180)
    village.add_family("丙")
    village.post("visits", family_id=family_id, outcome="phoned")
    tasks = village.get("today/registers")["items"]
    assert [task["title"] for task in tasks if task["urgency"] == "overdue"] == [
        "入户走访 家2026-0001"  # 乙
    ]
    assert due_names(village) == ["丙", "甲", "乙"]
    visit = village.post("visits", family_id=family_id, outcome="seen")
    village.post("visits", family_id=family_id, outcome="seen", day="2026-07-01")
    assert due_names(village) == ["丙", "乙", "甲"]
    village.post(f"visits/{visit['visit_id']}/void", reason="点错了")
    family = village.get(f"families/{family_id}")
    # The next visit is due 180 days (``every_days``) after the last one that remains.
    assert (family["last_seen"], family["next_due"][:10]) == ("2026-07-01", "2026-12-28")


def test_today_lists_cases_before_visits_and_names_nobody(village):
    by = village.county
    village.post("help-requests", by, channel="visit", story="不急")
    village.post("incidents", by, what="出事了")
    for day in range(5, 0, -1):
        village.add_family(f"户{day}", by=by, organisation_id=COUNTY, seen_before=f"2026-01-0{day}")
    village.add_family("村里的", seen_before="2020-01-01")
    page = open_tasks(village.browser(by), "registers")
    numbers = [title.text.split()[-1] for title in page.html.select(".item-title")]
    assert numbers == ["事2026-0001", "求2026-0001", *(f"家2026-000{n}" for n in (5, 4, 3, 2, 1))]
    page.mustcontain(no=["户1", "不急", "出事了"])


def test_a_retried_visit_is_recorded_once(village):
    body = {"family_id": village.add_family(), "outcome": "seen", "concern": "help"}
    headers = {"Idempotency-Key": "one-visit-sent-twice"}
    first, again = (village.call("POST", "visits", headers=headers, json=body) for _ in range(2))
    assert (again.status_code, again.json) == (201, first.json)
    assert len(village.get("help-requests", village.county)["items"]) == 1


def test_volunteer_loses_access_to_family_and_visits_when_the_pairing_ends(village):
    family_id = village.add_family(address="桥头3号", identity_number=MOTHER)
    volunteer, family = village.add_volunteer("周敏"), f"families/{family_id}"
    pairing_id = village.pair(family_id, volunteer)
    visit = village.post("visits", volunteer, family_id=family_id, outcome="seen", note="缺药")
    village.post("visits", family_id=family_id, outcome="seen", note="主席的记录")
    assert visit["pairing_id"] == pairing_id
    assert len(village.get("visits", volunteer)["items"]) == 1
    assert village.post(f"{family}/reveal", volunteer, field="address") == {"value": "桥头3号"}
    refusal = village.refusal(f"{family}/reveal", volunteer, field="identity_number")
    assert refusal == "action-not-allowed"
    village.browser(volunteer).get(f"/desk/{family}").mustcontain(
        "现居住地", no=["身份证号", "慰问"]
    )

    village.post(f"pairings/{pairing_id}/end")
    for path in (family, f"pairings/{pairing_id}", f"visits/{visit['visit_id']}"):
        assert not village.can_open(path, volunteer)
    assert village.get("visits/mine", volunteer)["items"] == []
    assert village.get(f"visits/{visit['visit_id']}")["note"] == "缺药"
    assert village.get("figures?what=visit&first=2026-01-01&last=2026-12-31")["value"] == 2


def test_an_expired_background_check_blocks_only_that_team_member(village, clock):
    family_id = village.add_family(members=[SON], address="桥头3号")
    lapsed = village.add_volunteer("甲", checked_on="2025-10-28")
    current = village.add_volunteer("乙", checked_on="2026-09-01")
    unnamed = village.add_volunteer("丙", checked_on="2026-09-01")
    visitors = [{"volunteer_id": member.volunteer_id} for member in (lapsed, current)]
    team = {"team_id": TEAM, "visitors": visitors, "guardian_consent": True}
    pairing_id = village.post("pairings", family_id=family_id, **team)["pairing_id"]
    family, visit = f"families/{family_id}", {"pairing_id": pairing_id, "outcome": "seen"}
    assert village.can_open(family, lapsed)

    clock.now += timedelta(days=61)
    assert [village.can_open(family, by) for by in (lapsed, current, unnamed)] == [0, 1, 0]
    assert village.refusal("visits", lapsed, **visit) == "screening-missing"
    page = village.browser(lapsed).get(f"/desk/pairings/{pairing_id}")
    page.mustcontain("一年内", no=["李秀兰", family_id])
    village.post("visits", current, **visit)
    village.replicate(current, team_ids=[])
    assert not village.can_open(family, current)


def test_visitors_of_children_are_named_checked_adults_with_consent(village):
    family_id = village.add_family(types=["left_behind"])
    checked = village.add_volunteer("甲", checked_on="2026-01-01").volunteer_id
    minor = village.add_volunteer("乙", checked_on="2026-01-01", born="2008-09-29").volunteer_id
    perhaps_minor = village.add_volunteer("丁", checked_on="2026-01-01", born="2008")
    for values, problem in (
        ({"team_id": TEAM}, "visitors-not-named"),
        ({"volunteer_id": checked, "guardian_consent": False}, "guardian-consent-missing"),
        ({"volunteer_id": minor}, "visitor-not-adult"),
        ({"volunteer_id": perhaps_minor.volunteer_id}, "visitor-not-adult"),
        ({"volunteer_id": village.add_volunteer("丙").volunteer_id}, "screening-missing"),
        ({"volunteer_id": checked, "team_id": TEAM}, "helper-unclear"),
        ({"volunteer_id": checked, "village_id": VILLAGE}, "paired-with-unclear"),
    ):
        body = {"family_id": family_id, "guardian_consent": True, **values}
        assert village.refusal("pairings", **body) == problem
    own = {"volunteer_id": village.director.volunteer_id, "organisation_id": VILLAGE}
    assert (
        village.refusal("screenings", checked_on="2026-09-01", source="自查", **own) == "own-case"
    )


def test_pairings_follow_changes_to_the_family(village):
    family_id, member = village.add_family(), village.add_volunteer("甲")
    pairing_id = village.post("pairings", family_id=family_id, team_id=TEAM)["pairing_id"]
    assert village.can_open(f"families/{family_id}", member)
    page = village.browser().get(f"/desk/families/{family_id}/change")
    form = next(form for form in page.forms.values() if "consent" in form.fields)
    form["members.0.name"], form["members.0.identity_number"] = SON.values()
    form.submit(status=303)
    assert not village.can_open(f"families/{family_id}", member)
    village.post(f"families/{family_id}/close", reason="已迁出")
    assert village.get(f"pairings/{pairing_id}")["status"] == "ended"
    assert village.refusal("visits", family_id=family_id, outcome="seen") == "care-ended"


def test_a_coordinator_cannot_reach_a_family_by_joining_its_team(village):
    family_id, outsider = village.add_family(), village.neighbour
    village.post("pairings", family_id=family_id, team_id=TEAM)
    village.replicate(outsider, team_ids=[TEAM])
    assert not village.can_open(f"families/{family_id}", outsider)
    named_id, visitors = village.add_family("周桂花"), [{"volunteer_id": outsider.volunteer_id}]
    village.post("pairings", family_id=named_id, team_id=TEAM, visitors=visitors)
    assert village.can_open(f"families/{named_id}", outsider)


def test_a_village_pairing_opens_no_family(village):
    village.add_family()
    member = village.add_volunteer("甲")
    pairing = village.post("pairings", village.county, village_id=VILLAGE, team_id=TEAM)
    village.post("visits", member, pairing_id=pairing["pairing_id"], outcome="seen")
    assert village.get("pairings", member)["items"][0]["last_seen"] == "2026-09-28"
    assert village.get("families", member)["items"] == []
    refusal = village.refusal("pairings", village.neighbour, village_id=VILLAGE, team_id=TEAM)
    assert refusal == "action-not-allowed"


def test_pauses_follow_a_merged_volunteer_to_a_confirmed_pairing(village):
    duplicate, survivor = village.add_volunteer("甲"), village.add_volunteer("乙")
    family_id = village.add_family()
    pairing_id = village.pair(family_id, duplicate)
    pause = {"volunteer_id": duplicate.volunteer_id, "reason": "收到举报"}
    assert village.refusal("visit-pauses", organisation_id=VILLAGE, **pause) == "action-not-allowed"
    pause = village.post("visit-pauses", village.county, organisation_id=COUNTY, **pause)
    family, path = f"families/{family_id}", f"visit-pauses/{pause['pause_id']}"
    assert not village.can_open(family, duplicate)
    assert not village.can_open(path, village.director)
    village.replicate(survivor, merged_ids=[duplicate.volunteer_id])
    village.replicate(duplicate, merge_chain=[survivor.volunteer_id])
    village.post(f"pairings/{pairing_id}/confirm_merged")
    assert not village.can_open(family, survivor)
    village.post(f"{path}/lift", village.county, reason="查无此事")
    assert village.can_open(family, survivor)
    village.replicate(survivor, merged_ids=[])
    assert not village.can_open(family, survivor)


def test_download_and_erasure_cover_the_volunteer_but_not_the_family(village):
    family_id = village.add_family()
    volunteer = village.add_volunteer("甲", checked_on="2026-01-01")
    pairing_id = village.pair(family_id, volunteer)
    village.post("visits", volunteer, pairing_id=pairing_id, outcome="seen", note="缺药")
    sections = download.collect("registers", village.database, INVENTORY, [volunteer.volunteer_id])
    names = {section["name"].removeprefix("registers.") for section in sections}
    assert names == {"pairings", "visits", "screenings"}
    assert not [text for text in (family_id, VILLAGE, "_encrypted") if text in repr(sections)]
    erased = event(VolunteerChanged, volunteer_id=volunteer.volunteer_id, closed="erased")
    name = "registers.keep_volunteer"
    for _ in range(2):
        assert isinstance(*process_events(name, handlers(village.context)[name], [erased]), Done)
    assert village.get(f"pairings/{pairing_id}")["status"] == "ended"
    assert village.get("screenings")["items"][0]["destroyed_at"]


def test_a_concern_reaches_the_desk_and_leaves_no_trace_on_the_family(village):
    family_id = village.add_family(members=[SON])
    volunteer = village.add_volunteer("甲", checked_on="2026-01-01")
    village.pair(family_id, volunteer, guardian_consent=True)
    visit = {"family_id": family_id, "outcome": "seen", "note": "手臂有伤"}
    for path, concern in {
        "help-requests": {"concern": "help"},
        "incidents": {"worries": ["harm"]},
    }.items():
        visit_id = village.post("visits", volunteer, **visit, **concern)["visit_id"]
        [listed] = village.get(path, village.county)["items"]
        case_id = village.database[path.replace("-", "_")].find_one()["_id"]
        assert "手臂有伤" in str(village.get(f"{path}/{case_id}", village.county))
        stored = village.get(f"visits/{visit_id}")
        assert not any(stored[name] for name in ("note", "worries", "concern"))
    assert listed["dangers"] == ["minor"]
    assert village.database.lines.count_documents({"what": "visit"}) == 1
    assert village.refusal("visits", **visit, concern="help", keep_from="县权益部") == "no-desk"


def test_danger_to_an_adult_raises_an_alert(village):
    village.post("visits", family_id=village.add_family(), outcome="seen", concern="danger")
    assert village.database.incidents.find_one()["alerted_at"]


def test_a_visitor_who_reports_danger_sees_whom_to_call(village):
    page = village.browser().get(f"/desk/visits/new?family_id={village.add_family()}")
    form = next(form for form in page.forms.values() if "concern" in form.fields)
    form["concern"] = "danger"
    form.submit("outcome", value="seen").maybe_follow().mustcontain(
        "拨打110", "事2026-0001", "tel:"
    )


def test_a_once_only_grant_is_matched_by_id_number_however_it_is_spelt(village):
    first = village.add_family(identity_number=MOTHER)
    grant = {"kind": "cancer", "cash": 10000}
    earlier = village.post("gifts", family_id=first, **grant)
    village.post(f"families/{first}/close", reason="再婚")
    member = {"name": "李兰", "identity_number": MOTHER}
    grant["family_id"] = village.add_family("赵大山", members=[member])
    assert village.refusal("gifts", **grant) == "recipient-not-identified"
    grant["recipient"] = "李兰"
    for spelling in ({}, {"kind": "once", "occasion": "“两癌” 救助"}):
        assert village.refusal("gifts", **grant | spelling) == "grant-already-given"
    village.post(f"gifts/{earlier['gift_id']}/void", reason="未发放")
    village.post("gifts", **grant)


def test_the_report_counts_visits_and_gifts(village):
    family = {"family_id": village.add_family(members=[SON])}
    village.post("visits", outcome="seen", **family)
    village.post("visits", outcome="not_reached", **family)
    village.post("gifts", kind="parcel", quantity=2, goods_value=400, cash=500, **family)
    for day in ("2026-06-01", "2026-09-01"):
        goods = {"goods": "书包", "goods_value": 80, "recipient": "李小军"}
        village.post("gifts", kind="gift", day=day, cash=100, **goods, **family)
    planned = village.post("gifts", kind="gift", cash=300, planned=True, day="2026-10-01", **family)
    assert village.refusal("gifts", kind="gift", **family) == "gift-empty"

    def sentences():
        report = village.get("reports/2026", village.county)
        return {sentence["name"]: sentence for sentence in report["sentences"]}

    gifts, children = map(sentences().get, ("consoled", "children"))
    # "3 recipients, 700 yuan in cash, 2 parcels": the planned gift does not count yet.
    assert gifts["text"] == "慰问3人次，发放慰问金700元，母亲邮包2个。"
    # "1 visit to children, goods worth 160 yuan, 1 child": only the son's two gifts count.
    assert children["text"] == "儿童慰问与结对活动1次，赠物160元，受益1人。"
    # Each of these six figures links to its source rows; ``rows`` is how many there are.
    for figure, rows in zip(
        gifts["figures"] + children["figures"], (3, 3, 1, 1, 2, 2), strict=True
    ):
        page = village.get(figure["lines"].removeprefix("/api/v1/"), village.county)
        assert (page["value"], len(page["items"])) == (figure["value"], rows)
        assert {row["volunteer_id"] for row in page["items"]} == {None}
    village.post(f"gifts/{planned['gift_id']}/hand_over")
    manual_figure = {"fact": "consoled", "number": 10, "day": "2026-01-05", "paper": "旧台账"}
    village.post("reported", organisation_id=VILLAGE, **manual_figure)
    # The planned gift adds one recipient and 300 yuan, and the figure from paper ten recipients.
    assert sentences()["consoled"]["text"] == "慰问14人次，发放慰问金1000元，母亲邮包2个。"


def test_the_distribution_sheet_names_no_year_because_it_lists_gifts_of_any_date(village):
    village.post("gifts", family_id=village.add_family(), kind="gift", cash=200.5, planned=True)
    sheet = village.browser().get("/desk/registers/distribution?year=2025")
    assert "200.50" in sheet
    assert "2025" not in sheet.html.h1.text
    assert not sheet.html.select("select[name=year]")
    register = village.browser().get("/desk/registers/gifts?year=2025")
    assert "2025" in register.html.h1.text
    assert register.html.select("select[name=year]")


def test_registers_show_names_only_to_the_local_coordinator_with_a_reason(village):
    family_id = village.add_family(members=[SON], address="桥头3号")
    village.pair(
        family_id, village.add_volunteer("甲", checked_on="2026-01-01"), guardian_consent=True
    )
    village.post("visits", family_id=family_id, outcome="seen")
    for planned in (True, False):
        village.post("gifts", family_id=family_id, kind="gift", cash=200.5, planned=planned)
    for name in ("families", "children", "pairings", "visits", "gifts", "distribution"):
        path, person = f"registers/{name}", "李小军" if name == "children" else "李秀兰"
        [masked], [above] = (village.get(path, by)["items"] for by in (None, village.county))
        assert "李**" in masked.values()
        assert "李" not in str(above)
        [row] = village.post(f"{path}/export", reason="上级检查")["items"]
        assert person in row.values()
        assert village.post(f"{path}/export", village.county, reason="想看看")["items"] == []
    total = village.browser().get("/desk/registers/gifts").html.select("tfoot td[data-label]")
    assert {cell.text for cell in total} == {"200.50"}  # the value of goods is unknown
    form = village.browser().get("/desk/registers/distribution").forms["unmask"]
    assert "李秀兰" not in form.submit(status=422)
    form["reason"] = "发放签收"
    page = form.submit()
    page.mustcontain("李秀兰", "桥头3号", "200.50", "领取人签字", "导出人：村主席")
    page.mustcontain(f"columns?organisation_id={VILLAGE}")
    assert village.get(f"families/{family_id}/accesses")["items"][0]["reason"] == "发放签收"
