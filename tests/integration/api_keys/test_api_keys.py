"""API keys across all five services, in the simulator's starting county."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from copy import deepcopy
from threading import Barrier, BrokenBarrierError

import pytest

from deploy.backup.restored_access import revoke_restored_keys
from services.volunteers.staff.api_keys.pages import USE_LABELS
from services.volunteers.staff.api_keys.store import ApiKeys
from shared.contracts.catalogue import KEY_USES, SERVICES
from shared.security import api_keys
from shared.security.api_keys import PERMISSIONS, route_name
from shared.web.access import policy_of
from tests.integration.shared.provisional import filling
from tests.simulation.county import County, Memory
from tests.simulation.feature import load_features
from tests.simulation.features.api_keys import send_with_key as send
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database
from tests.support.pages import open_browser
from tests.support.shared_apps import find_everywhere


@pytest.fixture(scope="module")
def start(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        system = stack.enter_context(open_system(mongo_uri, names))
        county = County(system, Memory(), set())
        for setup in load_features()["founding"].setups:
            setup(county)
            county.bus.settle()
        yield system, system.save(), county.memory


@pytest.fixture
def county(start):
    system, state, memory = start
    system.reset(state)
    return County(system, deepcopy(memory), set())


def key_body(county, organisation="East Town"):
    return {
        "name": "镇网站",
        "organisation_id": county.organisation(organisation).id,
        "expires_on": county.from_now(days=30).date().isoformat(),
    }


def create_key(county, organisation="East Town", by=None, name="镇网站"):
    """Create a key with every permission, and return its text and id."""
    body = key_body(county, organisation) | {"name": name, "permissions": list(PERMISSIONS)}
    key = county.call(by or county.administrator, "POST grants/keys", **body)
    county.bus.settle()
    return key["key"], key["key_id"]


def appoint(county, label, organisation):
    person, unit = county.person(label), county.organisation(organisation)
    body = {"volunteer_id": person.id, "role": "administrator", "organisation_id": unit.id}
    county.call(county.administrator, "POST grants", **body)
    county.expire_tokens()
    return person


def open_as_administrator(county, service="volunteers", language="en"):
    body = {"phone": county.administrator.number, "password": county.administrator.password}
    token = county.call(None, "POST sessions", **body)["access_token"]
    return open_browser(county.system.clients[service].application, token, language=language)


def publish_shift(county, organisation, **fields):
    """Publish an activity that starts in ten minutes, and return the route of its shift."""
    shifts, unit = [build_shift(county.from_now(minutes=10))], county.organisation(organisation)
    activity = publish(county, county.administrator, unit, shifts=shifts, **fields)
    return f"shifts/{activity['shifts'][0]['shift_id']}"


def statuses(county, key):
    """Return the status of one read in each service that has routes for keys."""
    totals = f"GET hours/volunteers/{county.person('Mei').id}"
    return {send(county, key, route).status for route in ("GET teams", "GET activities", totals)}


@pytest.mark.slow
@pytest.mark.timeout(180)
def test_a_key_with_every_permission_opens_only_the_declared_routes(county):
    key, _ = create_key(county, "the county")
    headers = {"Authorization": f"Bearer {key}", "X-CSRF": "x" * 32}
    opened = set()
    for client in county.system.clients.values():
        app = client.application
        for rule in app.url_map.iter_rules():
            for method in rule.methods - {"HEAD", "OPTIONS"}:
                if not policy_of(app, rule.endpoint, method):  # assets, health and documentation
                    assert method == "GET", rule
                    continue
                path = rule.build({name: filling(rule, name) for name in rule._converters})[1]
                browser = app.test_client()
                browser.set_cookie("csrf", "x" * 32)
                browser.set_cookie("session", key)
                response = browser.open(path, method=method, headers=headers)
                problem = (response.get_json(silent=True) or {}).get("type")
                if path.startswith("/api/"):
                    is_closed = problem == "/problems/closed-to-keys"
                else:  # a page's fragment refuses by being empty
                    is_closed = response.status_code == 403 or (
                        "/parts/" in path and not response.data
                    )
                if not is_closed:
                    opened.add(route_name(method, rule.rule))
    assert opened == {route for row in PERMISSIONS.values() for route in row.routes}


def test_a_key_in_the_session_cookie_signs_nobody_in(county):
    key, _ = create_key(county)
    browser = open_browser(county.system.clients["volunteers"].application, key)
    assert "/sign-in" in browser.get("/office/settings/keys").location


def test_a_program_publishes_and_takes_attendance_under_the_name_of_its_key(county):
    key, key_id = create_key(county)
    mei, chen = county.person("Mei"), county.administrator
    body = {
        "title": "敬老",
        "kind": "助老",
        "description": "聊天",
        "risks": "无",
        "address": "礼堂",
        "organisation_id": county.organisation("Hill Village").id,
        "shifts": [build_shift(county.from_now(minutes=10))],
    }
    assert send(county, key, "POST activities", **body).problem == "person-in-charge-needed"
    draft = send(county, key, "POST activities", **body, person_in_charge_id=mei.id).data
    assert send(county, key, f"POST activities/{draft['activity_id']}/publish").ok
    shift = f"shifts/{draft['shifts'][0]['shift_id']}"
    people = [
        {"written": mei.number},
        {"written": county.person("Lan").number},
        {"written": "王芳"},
    ]
    entered = send(county, key, f"POST {shift}/entries", people=people, word="网站报名").data
    assert [row["outcome"] for row in entered["rows"]] == ["done", "refused", "refused"]
    for action in ("in", "out"):
        rows = [{"action": action, "volunteer_id": mei.id}]
        assert send(county, key, f"POST {shift}/roll-call", rows=rows).data["done"] == 1
        county.wait_until(county.from_now(minutes=70))

    [row] = send(county, key, f"GET rosters?activity_id={draft['activity_id']}").data["items"]
    assert (row["name"], row["phone"], entered["rows"][0]["person"]["phone"]) == (
        "林梅",
        None,
        None,
    )
    assert send(county, key, f"GET sign-ups/{row['sign_up_id']}").data["contact"] is None
    assert send(county, key, "GET rosters?phone_tail=01").status == 403
    for _ in range(2):
        assert send(county, key, f"GET hours/volunteers/{mei.id}").data["minutes"] > 0
    county.bus.settle()
    assert county.call(chen, "GET rosters/looks")["items"][0]["api_key"] == "镇网站"
    assert (
        county.call(mei, "GET volunteers/me/accesses")["items"][0]["by"] == "陈晓兰 (API: 镇网站)"
    )
    uses = county.call(chen, f"GET grants/keys/{key_id}/uses")["items"]
    assert sorted(use["method"] for use in uses) == ["GET"] * 3 + ["POST"] * 5
    assert county.call(chen, "GET grants/keys")["items"][0]["last_used_at"]
    assert not county.violations
    for service in SERVICES:
        assert key.rpartition("_")[2] not in str(find_everywhere(county.db.of(service)))


def test_a_key_for_sign_ups_adds_someone_who_waits_but_does_not_accept_her(county):
    body = key_body(county) | {"permissions": ["sign-ups:write"]}
    key = county.call(county.administrator, "POST grants/keys", **body)["key"]
    shift = publish_shift(county, "East Town")
    county.bus.settle()
    mei = county.person("Mei")
    digits = county.call(county.administrator, f"GET {shift}/code")["digits"]
    waiting = county.call(mei, "POST check-ins/join", digits=digits)
    assert waiting["state"] == "waiting"

    refused = send(county, key, f"POST sign-ups/{waiting['sign_up_id']}/accept")
    assert refused.problem == "permission-missing"
    entry = {"people": [{"volunteer_id": mei.id}], "word": "网站报名"}
    [row] = send(county, key, f"POST {shift}/entries", **entry).data["rows"]
    assert row["outcome"] == "done"


def test_a_key_sees_nothing_of_another_town_even_where_its_creator_is_in_charge(county):
    key, _ = create_key(county)
    chen, lan, west = county.administrator, county.person("Lan"), county.organisation("West Town")
    activity = publish(county, chen, west)
    shift_id = activity["shifts"][0]["shift_id"]
    own = county.call(chen, f"POST shifts/{shift_id}/sign-ups")["sign_up_id"]
    team = county.call(
        chen, "POST teams", name="西队", organisation_id=west.id, leader_ids=[chen.id]
    )
    county.bus.settle()
    for route in (
        *(f"GET activities/{activity['activity_id']}", f"GET activities?organisation_id={west.id}"),
        *(f"GET rosters?shift_id={shift_id}", f"GET rosters?team_id={team['team_id']}"),
        *(f"GET sign-ups/{own}", f"POST sign-ups/{own}/accept", f"GET teams/{team['team_id']}"),
        *(f"GET hours/volunteers/{lan.id}", f"GET hours/volunteers/{chen.id}"),
        *(f"GET organisations/{west.id}", f"GET organisations?under={west.id}"),
        f"GET records/year?organisation_id={west.id}&year={county.now.year}",
        f"GET hours/totals?organisation_id={west.id}&from={county.now:%Y-%m}&to={county.now:%Y-%m}",
    ):
        assert send(county, key, route).status in (403, 404), route
    period = f"from={county.now:%F}T00:00:00Z&to={county.from_now(days=9):%F}T00:00:00Z"
    for route in ("GET activities", "GET organisations", "GET teams", f"GET schedule?{period}"):
        reply = send(county, key, route)
        assert reply.ok
        assert west.id not in str(reply.data), route


def test_a_key_learns_of_a_clash_but_not_with_which_activity(county):
    (key, _), chen, mei = create_key(county), county.administrator, county.person("Mei")
    west, east = (
        publish_shift(county, "West Town", title="西镇夜校"),
        publish_shift(county, "East Town"),
    )
    entry = {"people": [{"volunteer_id": mei.id}], "word": "电话"}
    county.call(chen, f"POST {west}/entries", **entry)
    walk_in = {"action": "in", "volunteer_id": mei.id, "walk_in": True}
    for reply in (
        send(county, key, f"POST {east}/entries", **entry),
        send(county, key, f"POST {east}/entries", **entry, dry_run=True),
        send(county, key, f"POST {east}/roll-call", rows=[walk_in]),
    ):
        [row] = reply.data["rows"]
        assert (row["problem"], row["reason"]) == (
            "times-overlap",
            "This volunteer has another shift at the same time.",
        )
    assert "西镇夜校" in str(county.call(chen, f"POST {east}/entries", **entry))


def test_a_roll_call_words_its_refusals_for_the_person_who_takes_it(county):
    (key, _), shift = create_key(county), publish_shift(county, "East Town")
    absent = {"action": "in", "volunteer_id": county.person("Mei").id}
    stranger = {"action": "in", "volunteer_id": county.person("Lan").id, "walk_in": True}
    rows = send(county, key, f"POST {shift}/roll-call", rows=[absent, stranger]).data["rows"]
    rows += county.call(county.administrator, f"POST {shift}/roll-call", rows=[absent])["rows"]
    not_signed_up = "This volunteer has not signed up for this shift."
    unknown = "This volunteer is not in any organisation you manage."
    assert [row["reason"] for row in rows] == [not_signed_up, unknown, not_signed_up]


@pytest.mark.parametrize(
    "call", [{"action": "in"}, {"action": "out"}, {"action": "in", "walk_in": True}]
)
def test_a_roll_call_does_not_show_a_key_which_numbers_exist_elsewhere(county, call):
    (key, _), shift = create_key(county), publish_shift(county, "East Town")
    lan = county.person("Lan")

    def call_roll(number):
        rows = [call | {"number": number}]
        [row] = send(county, key, f"POST {shift}/roll-call", rows=rows).data["rows"]
        return row

    assert call_roll(lan.number) == call_roll("999999999999")
    entry = {"people": [{"volunteer_id": lan.id}], "word": "电话"}
    county.call(county.administrator, f"POST {shift}/entries", **entry, here=True)
    assert call_roll(lan.number)["outcome"] in ("done", "repeated")


def test_an_administrator_reads_in_words_what_a_key_did(county):
    (key, key_id), shift = create_key(county), publish_shift(county, "East Town")
    entry = {"people": [{"volunteer_id": county.person("Mei").id}], "word": "电话"}
    for is_dry_run in (True, False, False):
        send(county, key, f"POST {shift}/entries", **entry, dry_run=is_dry_run)
        county.wait_until(county.from_now(minutes=1))
    county.bus.settle()
    page = open_as_administrator(county).get(f"/office/settings/keys/{key_id}").html
    assert [line.text for line in page.select("main .item-title")] == [
        "Tried to add people to a shift; nothing changed",
        "Added people to a shift",
        "Previewed adding people; nothing was saved",
    ]
    log = open_as_administrator(county, "activities").get("/office/rosters/looks")
    assert "陈晓兰 (API: 镇网站)" in log.text


def test_every_route_for_keys_has_words_for_the_log():
    assert USE_LABELS.keys() == {route for row in PERMISSIONS.values() for route in row.routes}


def test_an_organisation_has_one_active_key_of_a_name(county):
    chen, (_, key_id) = county.administrator, create_key(county, name="Kiosk")
    body = key_body(county) | {"name": "kiosk"}
    assert county.send(chen, "POST grants/keys", json=body).problem == "key-name-taken"
    create_key(county, "West Town", name="Kiosk")
    county.call(chen, f"DELETE grants/keys/{key_id}")
    assert county.send(chen, "POST grants/keys", json=body).ok


def test_two_requests_at_once_cannot_give_two_keys_one_name(county, monkeypatch):
    signed_in = {"phone": county.administrator.number, "password": county.administrator.password}
    token = county.call(None, "POST sessions", **signed_in)["access_token"]
    app, body = county.system.clients["volunteers"].application, key_body(county)
    add, both_checked = ApiKeys.add, Barrier(2)

    def wait_then_add(keys, key):
        with suppress(BrokenBarrierError):  # the other request has to wait for this one
            both_checked.wait(0.5)
        return add(keys, key)

    def create(_):
        headers = {"Authorization": f"Bearer {token}"}
        return app.test_client().post("/api/v1/grants/keys", json=body, headers=headers).status_code

    monkeypatch.setattr(ApiKeys, "add", wait_then_add)
    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(create, range(2))) == [201, 409]


@pytest.mark.parametrize(
    ("language", "error"), [("en", "Tick at least one."), ("zh", "请至少勾选一项。")]
)
def test_an_administrator_who_ticks_no_permission_is_asked_to_tick_one(county, language, error):
    forms = open_as_administrator(county, language=language).get("/office/settings/keys/new").forms
    form = next(form for form in forms.values() if "expires_on" in form.fields)
    for name, value in (key_body(county) | {"permissions": []}).items():
        form[name] = value
    assert error in form.submit(status=422).text


def test_the_pages_for_integrations_link_to_the_api_reference(county):
    for service, page in (
        ("volunteers", "all"),
        ("volunteers", "keys"),
        ("notifications", "webhooks"),
    ):
        response = open_as_administrator(county, service).get(f"/office/settings/{page}")
        assert response.html.select('main a[href="/api/docs/"]'), page


def test_an_administrator_cannot_record_her_own_attendance_with_her_key(county):
    key, _ = create_key(county, "the county")
    chen, zhou = county.administrator, county.person("County coordinator Zhou")
    shifts = [build_shift(county.from_now(minutes=10))]
    shift_id = publish(county, zhou, county.organisations[0], shifts=shifts)["shifts"][0][
        "shift_id"
    ]
    county.call(chen, f"POST shifts/{shift_id}/sign-ups")
    rows = [{"action": "in", "volunteer_id": chen.id}]
    reply = send(county, key, f"POST shifts/{shift_id}/roll-call", rows=rows)
    assert reply.data["rows"][0]["problem"] == "own-attendance"


def test_a_new_key_only_reads_and_asks_for_a_retry_until_it_has_arrived(county):
    key = county.call(county.administrator, "POST grants/keys", **key_body(county))["key"]
    early = county.system.clients["activities"].get(
        "/api/v1/activities", headers={"Authorization": f"Bearer {key}"}
    )
    assert (early.status_code, early.headers["Retry-After"]) == (503, "1")
    assert statuses(county, key) == {200}
    assert send(county, key, "POST activities").problem == "permission-missing"
    assert statuses(county, key[:-1] + "01"[key[-1] == "0"]) == statuses(county, "kh_") == {401}


def test_a_town_administrator_manages_no_key_outside_her_town(county):
    fang, (_, key_id) = appoint(county, "Fang", "West Town"), create_key(county)
    assert county.send(fang, "POST grants/keys", json=key_body(county)).status == 403
    assert county.send(fang, f"DELETE grants/keys/{key_id}").status == 403
    assert county.call(fang, "GET grants/keys")["items"] == []


@pytest.mark.parametrize(
    "ending", ["revoked", "expired", "dismissed", "suspended", "moved", "closed", "restored"]
)
def test_a_key_ends_in_every_service(county, ending):
    chen, fang = county.administrator, appoint(county, "Fang", "East Town")
    key, key_id = create_key(county, "Hill Village", by=fang)
    east, west, hill, river = (
        county.organisation(name).id
        for name in ("East Town", "West Town", "Hill Village", "River Village")
    )
    assert statuses(county, key) == {200}
    if ending == "revoked":
        county.call(fang, f"DELETE grants/keys/{key_id}")
    elif ending == "expired":
        county.system.clock.advance(days=32)
    elif ending == "dismissed":  # and appointed again before the job has noticed
        county.call(chen, f"DELETE grants/{fang.id}/administrator/{east}")
        appoint(county, "Fang", "East Town")
    elif ending == "suspended":
        county.call(chen, f"POST volunteers/{fang.id}/suspend", reason="调查中")
    elif ending == "moved":
        county.call(chen, f"PATCH organisations/{hill}", parent_id=west)
    elif ending == "closed":
        body = {"from_organisation_id": hill, "to_organisation_id": river, "reason": "并村"}
        county.call(chen, "POST successions", hands_over=True, **body)
    else:
        revoke_restored_keys({name: county.db.of(name) for name in KEY_USES}, county.now)
        assert statuses(county, key) == {401}, "even before any event has arrived"
    county.bus.settle()
    assert statuses(county, key) == {401}


def test_a_key_that_sends_too_much_waits_for_the_next_minute(county, monkeypatch):
    (key, _), (other, _) = create_key(county), create_key(county, name="签到机")
    monkeypatch.setattr(api_keys, "REQUESTS_PER_MINUTE", 2)
    assert [send(county, key, "GET teams").status for _ in range(3)] == [200, 200, 429]
    assert send(county, other, "GET teams").ok
    county.system.clock.advance(seconds=60)
    assert send(county, key, "GET teams").ok


def test_an_administrator_sees_a_key_once_and_is_reminded_before_it_expires(county):
    chen = county.administrator
    browser = open_as_administrator(county)
    forms = browser.get("/office/settings/keys/new").forms.values()
    form = next(form for form in forms if "expires_on" in form.fields)
    for name, value in key_body(county).items():
        form[name] = value
    created = form.submit().html
    key = created.select_one("#api-key").text
    assert created.select('main a[href="/api/docs/"]')
    assert statuses(county, key) == {200}
    assert "shown only when it is created" in form.submit().text
    [row] = county.call(chen, "GET grants/keys")["items"]
    assert row["permissions"] == list(api_keys.READ_ONLY)
    county.bus.settle()
    assert "Listed teams" in browser.get("/office/settings/keys").click("镇网站").text

    def is_reminded():
        return "Replace the API key" in str(county.call(chen, "GET today/volunteers"))

    assert not is_reminded()
    county.system.clock.advance(days=20)
    assert is_reminded()
    create_key(county)
    assert not is_reminded()


def test_hours_and_decisions_that_a_key_recorded_name_the_key(county):
    key, _ = create_key(county)
    mei, chen = county.person("Mei"), county.administrator
    shifts = [build_shift(county.from_now(minutes=10))]
    activity = publish(county, chen, county.organisation("Hill Village"), shifts=shifts)
    shift = f"shifts/{activity['shifts'][0]['shift_id']}"
    for action in ("in", "out"):
        rows = [{"action": action, "volunteer_id": mei.id, "walk_in": action == "in"}]
        assert send(county, key, f"POST {shift}/roll-call", rows=rows).data["done"] == 1
        county.wait_until(county.from_now(minutes=70))
    county.bus.settle()
    journal = county.db.hours["journals"].find_one({"activity_id": activity["activity_id"]})
    for page in (f"/hours/{journal['_id']}", f"/office/hours/lines/{journal['_id']}"):
        assert "镇网站" in county.read_page(chen, page)

    activity = publish(county, chen, county.organisation("Hill Village"), mode="organiser_chooses")
    applied = county.call(mei, f"POST shifts/{activity['shifts'][0]['shift_id']}/sign-ups")
    sign_up = f"sign-ups/{applied['sign_up_id']}"
    assert send(county, key, f"POST {sign_up}/decline", reason="名额已满").ok
    refusal = send(county, key, f"POST {sign_up}/decline", reason="名额已满")
    assert "陈晓兰 (API: 镇网站)" in refusal.data["detail"]
