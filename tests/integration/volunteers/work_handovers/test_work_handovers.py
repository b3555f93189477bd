"""A cadre's work passes to her successor in all services, or not at all.

Zheng is East Town's only coordinator, and sits alone on its desk. Zhou sits on the county's desk.
Mei is a volunteer of East Town, and Chen the county's only administrator.
"""

import re
from contextlib import ExitStack
from copy import deepcopy
from random import Random

import pytest

from shared.contracts.catalogue import SERVICES
from shared.contracts.volunteers import WORK_PARTS
from tests.integration.activities.duties.office import DUTY
from tests.simulation.cast import PASSWORD
from tests.simulation.county import County, Memory, Refused
from tests.simulation.feature import load_features
from tests.simulation.features.programme import create_draft, publish
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import card

ROUTE = "grants/hand-overs"
CHEN, ZHENG, MEI = "Administrator Chen", "East coordinator Zheng", "Mei"
ZHOU, WU = "County coordinator Zhou", "County coordinator Wu"
JOBS = ("role", "team", "activity", "duty", "desk", "venue", "plan item")


@pytest.fixture(scope="module")
def start(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        system = stack.enter_context(open_system(mongo_uri, names))
        county = County(system, Memory(), set())
        for setup in load_features()["founding"].setups:
            setup(county)
            county.bus.settle()
        give_zheng_work(county)
        yield system, system.save(), county.memory


@pytest.fixture
def county(start):
    system, state, memory = start
    system.reset(state)
    county = County(system, deepcopy(memory), set())
    yield county
    assert not county.violations


def call(county, label, route, **body):
    return county.call(county.person(label), route, **body)


def seat(county, label, organisation, proposer=CHEN, confirmer=WU):
    body = {"volunteer_id": county.person(label).id}
    body["organisation_id"] = county.organisation(organisation).id
    call(county, proposer, "POST desk-members", **body)
    proposal = county.db.registers["desk_members"].find_one(body)
    call(county, confirmer, f"POST desk-members/{proposal['_id']}/confirm")


def give_zheng_work(county):
    zheng, town = county.person(ZHENG), county.organisation("East Town")
    seat(county, ZHOU, "the county")
    seat(county, ZHENG, "East Town")
    publish(county, zheng, town)
    create_draft(county, zheng, town)
    at_town = {"organisation_id": town.id}
    county.call(zheng, "POST schedule/duties", **DUTY | at_town | {"weekdays": ["mon"]})
    county.call(zheng, "POST teams", name="巾帼队", leader_ids=[zheng.id], **at_town)
    venue = {"title": "暖阳之家", "type": "station", "address": "东街1号", "keeper_id": zheng.id}
    county.call(zheng, "POST places", **venue, **at_town)
    year = county.now.year
    county.call(
        zheng, "POST tasks", title="慰问", year=year, first_month=3, last_month=3, **at_town
    )
    request = {"story": "家事", "channel": "phone", "category": "family", **at_town}
    county.call(zheng, "POST help-requests", name="甲", **request)
    county.call(zheng, "POST help-requests", name="乙", keep_from="别让林梅知道", **request)
    county.bus.settle()


def holders(county):
    """Return the labels of those who have each of East Town's jobs."""
    db, town = county.db, {"organisation_id": county.organisation("East Town").id}
    role = {"grants": {"$elemMatch": {"role": "coordinator", **town}}}
    ids = {
        "role": db.volunteers["people"].distinct("_id", role),
        "team": db.volunteers["teams"].distinct("leader_ids", town),
        "activity": db.activities["activities"].distinct("person_in_charge_id", town),
        "duty": db.activities["duties"].distinct("person_in_charge_id", town),
        "desk": db.registers["desk_members"].distinct("volunteer_id", {"status": "active", **town}),
        "plan item": db.registers["tasks"].distinct("owner_id", town),
        "venue": db.registers["places"].distinct("keeper_id", town),
    }
    return {job: sorted(map(county.label_of, keys)) for job, keys in ids.items()}


def all_with(label):
    return {job: [label] for job in JOBS}


def send(county, sender=ZHENG, successor=MEI, predecessor=ZHENG, parts=WORK_PARTS):
    body = {"predecessor_id": county.person(predecessor).id, "parts": parts}
    if successor:
        body["successor_id"] = county.person(successor).id
    return call(county, sender, f"POST {ROUTE}", **body)


def accept(county, sent, successor=MEI, password=PASSWORD):
    body = {"hand_over_id": sent["hand_over_id"], "password": password}
    return call(county, successor, f"POST {ROUTE}/accept", **body)


def approve(county, sent, approver=CHEN):
    return call(county, approver, f"POST {ROUTE}/{sent['hand_over_id']}/approve")


def problem(action, *arguments, **options):
    with pytest.raises(Refused) as refusal:
        action(*arguments, **options)
    return refusal.value.reply.problem


def browser_of(county, label, service="volunteers"):
    token = county.token(county.person(label)) if label else None
    return open_browser(county.system.clients[service].application, token, language="en")


def form_with(page, field):
    return next(form for form in page.forms.values() if field in form.fields)


def request_desks(county):
    rows = county.db.registers["help_requests"].find(sort=[("at", 1)])
    return [county.label_of(row["organisation_id"]) for row in rows]


def test_nothing_moves_until_the_successor_and_an_administrator_agree(county):
    sent = send(county)
    assert problem(approve, county, sent) == "not-yet-accepted"
    assert problem(accept, county, sent, password="not her password") == "password-differs"
    assert problem(accept, county, sent, "Fang") == "not-the-successor"
    assert accept(county, sent)["status"] == "accepted"
    assert problem(approve, county, sent, ZHENG) == "role-missing"
    county.bus.settle(all_jobs=True)
    assert holders(county) == all_with(ZHENG)
    assert "郑秀英 hands her work to 林梅" in str(call(county, CHEN, "GET today/volunteers"))
    assert "awaits your approval" in county.read_page(county.administrator, "/messages")
    assert approve(county, sent)["status"] == "completed"
    county.bus.settle(all_jobs=True)
    assert holders(county) == all_with(MEI)


def test_a_request_that_excludes_the_successor_goes_to_the_desk_above(county):
    zheng, mei, town = county.person(ZHENG), county.person(MEI), county.organisation("East Town")
    path = f"/registers/parts/work/{zheng.id}/desks?organisation_id={town.id}&successor_id={mei.id}"
    line = browser_of(county, ZHENG, "registers").get(path).text
    assert "2 not yet finished" in line
    assert "1 of them must be kept from the successor" in line
    paper = browser_of(county, ZHENG, "registers").get(path).html
    for element in paper.select(".d-print-none"):
        element.decompose()
    assert paper.text.split() == [town.name]
    assert "not yet finished" not in browser_of(county, CHEN, "registers").get(path).text
    approve(county, accept(county, send(county)))
    county.bus.settle(all_jobs=True)
    county.expire_tokens()
    assert request_desks(county) == ["East Town", "the county"]
    assert len(call(county, MEI, "GET help-requests")["items"]) == 1
    assert call(county, ZHENG, "GET help-requests")["items"] == []


@pytest.mark.parametrize(
    ("entered", "kept"),
    [
        (("139 1111 2222", "工作日 8:30-17:00"), ("", "工作日 8:30-17:00")),
        (("0575-88123456", "周一 找郑秀英"), ("0575-88123456", "")),
    ],
)
def test_the_desk_stops_publishing_the_predecessors_mobile_number_and_name(county, entered, kept):
    town_id = county.organisation("East Town").id

    def set_contact(label):
        query = {"volunteer_id": county.person(label).id}
        key = county.db.registers["desk_members"].find_one(query)["_id"]
        phone, hours = entered
        call(county, label, f"POST desk-members/{key}/set_contact", phone=phone, hours=hours)

    def published():
        desk = county.system.contexts["registers"].store.desks.tree().by_id[town_id]
        return desk.phone, desk.hours

    set_contact(ZHENG)
    assert published() == entered
    county.wait_until(county.from_now(minutes=1))
    approve(county, accept(county, send(county)))
    county.bus.settle(all_jobs=True)
    assert published() == kept
    county.wait_until(county.from_now(minutes=1))
    county.expire_tokens()
    call(county, ZHENG, "POST volunteers/me/erasure", password=PASSWORD)
    county.bus.settle(all_jobs=True)
    assert published()[0] == kept[0]
    assert "郑秀英" not in published()[1]
    set_contact(MEI)
    assert published() == entered


def test_requests_stay_while_the_registers_have_only_heard_of_the_lost_role(county, monkeypatch):
    approve(county, accept(county, send(county)))
    with monkeypatch.context() as patch:
        handlers = county.system.handlers
        late = []
        handler = handlers["registers.take_over_work"]
        patch.setitem(handlers, "registers.take_over_work", type(handler)(late.append))
        county.bus.settle(all_jobs=True)
    assert request_desks(county) == ["East Town", "East Town"]
    handler.work(late[0])
    county.bus.settle()
    assert holders(county) == all_with(MEI)


@pytest.mark.parametrize("seed", range(3))
def test_repeated_steps_and_disorderly_events_move_everything_once(county, seed):
    sent = send(county)
    assert send(county)["hand_over_id"] == sent["hand_over_id"]
    assert problem(send, county, successor="Fang") == "hand-over-pending"
    for step in (accept, accept, approve, approve, accept):
        step(county, sent)
        county.bus.deliver_untidily(Random(seed))
    county.bus.settle()
    assert holders(county) == all_with(MEI)


def test_a_repeated_event_takes_nothing_that_she_was_given_again(county):
    approve(county, accept(county, send(county)))
    county.bus.settle()
    zheng = county.person(ZHENG)
    town = county.organisation("East Town")
    draft = create_draft(county, county.administrator, town, person_in_charge_id=zheng.id)
    events = [row for row in county.bus.published if row["type"] == "volunteers.work_handed_over"]
    county.bus._deliver("activities.take_over_work", events)
    stored = county.db.activities["activities"].find_one({"_id": draft["activity_id"]})
    assert stored["person_in_charge_id"] == zheng.id


@pytest.mark.parametrize(
    ("actor", "route"),
    [
        (MEI, f"POST {ROUTE}/{{hand_over}}/decline"),
        (ZHENG, f"DELETE {ROUTE}/{{hand_over}}"),
        (CHEN, f"DELETE {ROUTE}/{{hand_over}}"),
        (CHEN, "POST volunteers/{mei}/suspend"),
        (CHEN, "POST volunteers/{mei}/leave"),
    ],
)
def test_an_interrupted_hand_over_leaves_everything_with_the_predecessor(county, actor, route):
    sent = accept(county, send(county))
    route = route.format(hand_over=sent["hand_over_id"], mei=county.person(MEI).id)
    call(county, actor, route, **({"reason": "调动"} if "volunteers/" in route else {}))
    assert problem(approve, county, sent) == "hand-over-closed"
    county.bus.settle(all_jobs=True)
    assert holders(county) == all_with(ZHENG)
    assert send(county, successor="Fang")["status"] == "open"


def test_a_successor_who_was_deleted_with_the_example_data_blocks_nothing(county):
    accept(county, send(county))
    county.bus.settle()
    county.db.volunteers["people"].delete_one({"_id": county.person(MEI).id})
    assert "hands her work" not in str(call(county, CHEN, "GET today/volunteers"))
    assert send(county, successor="Fang")["status"] == "open"


def test_the_successor_is_reminded_of_the_predecessors_project(county):
    days = {"starts": county.now, "ends": county.from_now(days=90)}
    project = {name: moment.date().isoformat() for name, moment in days.items()}
    project |= {"title": "巾帼项目", "budget": "场地 3000"}
    call(
        county,
        ZHENG,
        "POST projects",
        organisation_id=county.organisation("East Town").id,
        **project,
    )
    approve(county, accept(county, send(county)))
    county.wait_until(county.from_now(days=88))
    county.bus.settle(all_jobs=True)
    reminders = [row for row in county.bus.published if row["type"] == "registers.projects_due"]
    assert [county.label_of(row["data"]["volunteer_id"]) for row in reminders] == [MEI]


def test_a_hand_over_is_void_once_its_sender_loses_the_role(county):
    sent = send(county)
    zheng, town = county.person(ZHENG), county.organisation("East Town")
    call(county, CHEN, f"DELETE grants/{zheng.id}/coordinator/{town.id}")
    body = {"volunteer_id": zheng.id, "role": "coordinator", "organisation_id": town.id}
    call(county, CHEN, "POST grants", **body)
    assert problem(accept, county, sent) == "hand-over-closed"


def test_declining_asks_first(county):
    send(county)
    page = browser_of(county, MEI).get("/me/hand-over")
    assert "This ends the hand-over" in page.html.select_one("details form[action$=decline]").text


def test_the_waiting_successors_page_says_that_the_hand_over_has_expired(county):
    accept(county, send(county))
    county.wait_until(county.from_now(days=7, minutes=1))
    assert "The hand-over to you has expired" in browser_of(county, MEI).get("/me/hand-over").text


def test_the_waiting_successors_page_says_that_the_hand_over_is_void(county):
    accept(county, send(county))
    zheng, town = county.person(ZHENG), county.organisation("East Town")
    call(county, CHEN, f"DELETE grants/{zheng.id}/coordinator/{town.id}")
    assert "The hand-over to you is void" in browser_of(county, MEI).get("/me/hand-over").text


def test_the_cadre_of_a_closed_organisation_is_told_why_she_cannot_hand_over(county):
    town = {"_id": county.organisation("East Town").id}
    county.db.volunteers["organisations"].update_one(town, {"$set": {"status": "closed"}})
    page = browser_of(county, ZHENG).get("/office/grants/hand-over", status=403)
    assert "has been merged or closed" in page.text
    assert problem(send, county) == "nothing-to-hand-over"


def test_the_completion_message_does_not_ask_the_successor_to_sign_in_again(county):
    approve(county, accept(county, send(county)))
    county.bus.settle()
    bodies = [message["body"] for message in call(county, MEI, "GET messages")["items"]]
    assert any(re.search("office from this message|即可进入办公页面", body) for body in bodies), (
        bodies
    )


def test_a_superior_hands_over_for_a_cadre_who_has_gone_but_only_proposes_the_seat(county):
    zheng, town = county.person(ZHENG), county.organisation("East Town")
    call(county, CHEN, f"DELETE grants/{zheng.id}/coordinator/{town.id}")
    county.bus.settle()
    assert accept(county, send(county, CHEN))["status"] == "completed"
    county.bus.settle()
    assert holders(county) == all_with(MEI) | {"desk": []}
    proposal = county.db.registers["desk_members"].find_one({"status": "open"})
    call(county, WU, f"POST desk-members/{proposal['_id']}/confirm")
    assert holders(county) == all_with(MEI)


def test_a_sitting_colleague_keeps_her_seat_and_must_confirm_the_successor(county):
    seat(county, WU, "East Town", confirmer=ZHENG)
    approve(county, accept(county, send(county)))
    county.bus.settle()
    assert holders(county) == all_with(MEI) | {"desk": [WU]}
    assert county.db.registers["desk_members"].count_documents({"status": "open"}) == 1


def test_nobody_gives_away_the_work_of_an_equal_or_takes_it_herself(county):
    assert problem(send, county, ZHOU) == "nothing-to-hand-over"
    root = county.organisation("the county").id
    body = {"volunteer_id": county.person(WU).id, "role": "administrator", "organisation_id": root}
    call(county, CHEN, "POST grants", **body)
    assert problem(send, county, CHEN, predecessor=WU) == "nothing-to-hand-over"
    assert problem(send, county, CHEN, successor=CHEN) == "own-successor"
    assert problem(send, county, parts=["desk"]) == "roles-must-pass"


def test_a_link_gives_no_role_as_an_ordinary_invitation(county):
    token = send(county, successor=None)["url"].partition("token=")[2]
    route = "POST grants/invitations/accept"
    assert problem(call, county, MEI, route, token=token) == "invitation-invalid"
    assert call(county, CHEN, "GET grants/invitations")["items"] == []
    assert call(county, "West coordinator Feng", f"GET {ROUTE}")["items"] == []


def test_whoever_finds_the_link_gets_nothing_until_the_sender_approves(county):
    sent = send(county, sender=CHEN, successor=None, predecessor=CHEN)
    token = sent["url"].partition("token=")[2]
    call(county, MEI, f"POST {ROUTE}/accept", token=token, password=PASSWORD)
    county.bus.settle()
    assert county.profile(county.person(MEI))["grants"] == []
    assert "A hand-over awaits your approval" in county.read_page(county.administrator, "/messages")
    call(county, CHEN, f"POST {ROUTE}/{sent['hand_over_id']}/approve")
    roles = [grant["role"] for grant in county.profile(county.person(MEI))["grants"]]
    assert roles == ["administrator"]
    assert county.profile(county.administrator)["grants"] == []


def test_the_button_comes_before_the_list_of_work(county):
    page = browser_of(county, ZHENG).get("/office/grants/hand-over").text
    assert page.index("You keep only") < page.index("Ask her to take") < page.index('id="f-parts"')


def test_the_only_administrator_hands_over_by_the_pages(county):
    form = form_with(browser_of(county, CHEN).get("/office/grants/hand-over"), "successor_id")
    assert "Enter the successor" in form.submit(status=422).text
    form["successor_id"] = "王芳"  # two profiles have this name
    form = form_with(form.submit(status=422), "successor_id")
    fang = county.person("Fang")
    form["successor_id"] = fang.number
    assert fang.number in form.submit().follow().text
    county.bus.settle()
    assert "You are asked to take over" in county.read_page(fang, "/messages")
    form = form_with(browser_of(county, "Fang").get("/me/hand-over"), "password")
    form["password"] = PASSWORD
    assert form.submit(status=303).location == "/session/renew?next=/office"
    assert [grant["role"] for grant in county.profile(fang)["grants"]] == ["administrator"]
    assert county.profile(county.administrator)["grants"] == []


def test_a_successor_without_an_account_registers_from_the_link(county):
    form = form_with(browser_of(county, ZHENG).get("/office/grants/hand-over"), "successor_id")
    link = form.submit("invite").follow().html.select_one("#invitation-link").text
    visitor = browser_of(county, None)
    form = form_with(visitor.get(link[link.index("/register") :]), "password")
    values = {"name": "沈芳", "phone": "13857300002", "identity.number": card()}
    values |= {"password": PASSWORD, "password_again": PASSWORD, "consent_version": True}
    for name, value in values.items():
        form[name] = value
    form.submit(status=303)
    assert "You have accepted" in visitor.get("/me/hand-over").text
    browser_of(county, None).get(link[link.index("/register") :], status=403)
    path = f"/office/grants/hand-over?volunteer_id={county.person(ZHENG).id}"
    page = browser_of(county, CHEN).get(path)
    assert "沈芳" in page.text
    next(form for form in page.forms.values() if form.action.endswith("approve")).submit(status=303)
    county.bus.settle()
    successor = county.db.volunteers["people"].find_one({"name": "沈芳"})
    county.memory.labels[successor["_id"]] = "Shen"
    assert holders(county) == all_with("Shen")


def test_the_successors_open_session_reaches_the_office_after_the_approval(county):
    mei = county.person(MEI)
    browser = browser_of(county, None)
    form = form_with(browser.get("/sign-in?by=password"), "password")
    form["phone"], form["password"] = mei.number, PASSWORD
    form.submit(status=303)
    approve(county, accept(county, send(county)))
    county.bus.settle()
    browser.get("/office/grants", status=403)
    link = "/session/renew?next=/office"
    messages = call(county, MEI, "GET messages")["items"]
    assert link in [message["about"].get("case_url") for message in messages]
    assert f'href="{link}"' in browser.get("/me/hand-over").text
    assert browser.get(link, status=307).location == "/office"
    browser.get("/office/grants", status=200)


def test_today_asks_the_successor_for_the_desk_number_that_was_dropped(county):
    def set_phone(label, phone):
        query = {"volunteer_id": county.person(label).id}
        key = county.db.registers["desk_members"].find_one(query)["_id"]
        call(county, label, f"POST desk-members/{key}/set_contact", phone=phone)

    def list_prompts(label):
        tasks = call(county, label, "GET today/registers")["items"]
        return [task for task in tasks if task["kind"] == "desk_phone"]

    set_phone(ZHENG, "139 1111 2222")
    assert list_prompts(ZHENG) == []
    county.wait_until(county.from_now(minutes=1))
    approve(county, accept(county, send(county)))
    county.bus.settle(all_jobs=True)
    county.expire_tokens()
    [task] = list_prompts(MEI)
    assert 'name="phone"' in county.read_page(county.person(MEI), task["href"])
    assert list_prompts(ZHOU) == []
    county.wait_until(county.from_now(minutes=1))
    set_phone(MEI, "0575-88123456")
    assert list_prompts(MEI) == []


def test_her_own_number_does_not_stay_as_the_contact_of_an_activity(county):
    town = {"organisation_id": county.organisation("East Town").id}
    activities = county.db.activities["activities"]
    phone = county.profile(county.person(ZHENG))["phone"].removeprefix("+86")
    activities.update_many(town, {"$set": {"contact": phone}})
    activities.update_many({**town, "status": "draft"}, {"$set": {"contact": "0575-12338"}})
    accept(county, send(county, sender=CHEN))
    county.bus.settle()
    assert set(activities.distinct("contact", town)) == {None, "0575-12338"}


def test_her_number_gives_way_to_the_successors_in_the_texts_of_duties_and_activities(county):
    town = {"organisation_id": county.organisation("East Town").id}
    profiles = (county.profile(county.person(label)) for label in (ZHENG, MEI))
    hers, successors = (f"有事找{row['name']} {row['phone'][3:]}" for row in profiles)
    other = f"{county.profile(county.person(ZHENG))['name']}，司机13700001111"
    collections = [county.db.activities[name] for name in ("duties", "activities")]
    for rows in collections:
        rows.update_many(town, {"$set": {"description": hers, "risks": other}})
    accept(county, send(county, sender=CHEN))
    county.bus.settle()
    passed_on = town | {"person_in_charge_id": county.person(MEI).id}
    for rows in collections:
        assert rows.distinct("description", passed_on) == [successors]
        assert rows.distinct("risks", passed_on) == [other]
