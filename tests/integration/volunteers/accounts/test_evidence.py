"""A way into an account opens no more than its evidence, whichever way it is.

``service`` is the volunteers service (see conftest.py), which can send SMS. "coordinator" and
"administrator" both manage the county 东区, so neither is an office of one.
"""

from itertools import count

import pytest

from services.activities.store import inventory as activities
from services.registers.store import inventory as registers
from services.volunteers.core.accounts.operations.server_reset import reset_from_server
from tests.integration.volunteers.accounts.evidence_helpers import (
    HER_PHONE,
    NEW_PASSWORD,
    SPARE,
    bearer,
    give_pairing,
    identity_of,
    problem,
    reset,
    sign_in,
)
from tests.integration.volunteers.accounts.second_factor_helpers import (
    current_code,
    enable_second_factor,
)
from tests.integration.volunteers.accounts.sms_sign_in_helpers import (
    choose,
    request_code,
    sent_codes,
    use_new_code,
)
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.claimants import (
    add_listed,
    codes_sent_to,
    enter_with_document,
    file_claim,
)
from tests.integration.volunteers.people.guardians_helpers import link, register_child
from tests.integration.volunteers.registration.registration_pages_helpers import filled_form
from tests.support.gathering import open_tasks
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD, card

PROOF = "/volunteers/me/phone-proof"


@pytest.fixture(autouse=True)
def _own_numbers(service):
    own = {"reached_by": {"sms": None, "email": None}, "phone_proved_at": service.clock.now}
    service.store.people.collection.update_many({}, {"$set": own})


def vouch(service, volunteer_id, as_):
    return service.call("POST", f"/volunteers/{volunteer_id}/vouch", as_)


def register(service, **details):
    account = service.register(**{"phone": HER_PHONE, **details}).get_json()
    return account["volunteer_id"], service.sign_in(account["number"])


def merge(service, duplicate_id, into):
    body = {"into": into, "reason": "同一人", "documents_checked": True, "phone_checked": True}
    response = service.call("POST", f"/volunteers/{duplicate_id}/merge", "coordinator", json=body)
    assert response.status_code == 200, response.text


def last_state(service, volunteer_id):
    events = service.events(_id=volunteer_id)
    return [row["data"] for row in events if row["type"].endswith("volunteer_changed")][-1]


def test_reset_by_phone_opens_roles_only_after_a_confirmation_in_person(service):
    person = service.person("coordinator")
    reset(service, person["phone"])
    headers = service.sign_in(person["phone"], NEW_PASSWORD)
    assert problem(service.call("GET", "/volunteers", headers=headers)) == (
        403,
        "confirmation-needed",
    )
    assert "当面确认陈秀英的账号" in open_tasks(browser_as(service, "root"), "volunteers").text
    assert "陈秀英" in browser_as(service, "root").get("/office/people?provisional=true").text
    grant = {key: person["grants"][0][key] for key in ("role", "organisation_id")}
    grant["volunteer_id"] = service.person("organiser")["_id"]
    assert service.call("POST", "/grants", "root", json=grant).status_code < 300
    colleague = browser_as(service, "organiser")
    assert "当面确认陈秀英的账号" not in open_tasks(colleague, "volunteers").text
    record = colleague.get(f"/office/people/{person['_id']}?tab=account")
    record.mustcontain("请系统管理员当面核对", no=["确认本人身份", "/sign-in-code", "/suspend"])
    browser = open_browser(service.app, headers["Authorization"].partition(" ")[2])
    browser.get("/me").mustcontain("系统管理员", "东区", no=["卸任", "角色变更记录", "服务器"])
    browser.get("/office/people", status=403).mustcontain("/volunteers/parts/confirmation")
    form = form_with(browser.get("/me/contact"), "phone")
    form["phone"], form["password"] = "13855557777", NEW_PASSWORD
    form.submit(status=403).mustcontain("/volunteers/parts/confirmation", no="退出后重新登录")
    assert vouch(service, person["_id"], "administrator").get_json()["unconfirmed"] == []
    headers = service.sign_in(person["phone"], NEW_PASSWORD)
    assert service.call("GET", "/volunteers", headers=headers).status_code == 200


def test_changing_a_reset_password_confirms_nothing(service):
    phone = service.person("organiser")["phone"]
    reset(service, phone)
    body = {"old_password": NEW_PASSWORD, "new_password": "秋天的桂花 again"}
    headers = service.sign_in(phone, NEW_PASSWORD)
    assert (
        service.call("PUT", "/volunteers/me/password", headers=headers, json=body).status_code
        == 204
    )
    assert not identity_of(service, service.sign_in(phone, body["new_password"])).opens_powers


@pytest.mark.parametrize(
    ("method", "path", "body"),
    [
        ("PATCH", "/volunteers/me", {"phone": SPARE, "password": NEW_PASSWORD}),
        ("POST", "/volunteers/me/second-factor", {}),
        ("POST", "/volunteers/me/data", None),
        ("POST", "/volunteers/me/erasure", {"password": NEW_PASSWORD}),
        ("POST", "/volunteers/{id}/leave", {}),
    ],
)
def test_reset_password_controls_only_an_account_without_powers(service, method, path, body):
    helper, other = service.person("volunteer"), service.person("stranger")
    give_pairing(service, helper["_id"])
    responses = []
    for person in (helper, other):
        reset(service, person["phone"])
        headers = service.sign_in(person["phone"], NEW_PASSWORD)
        responses.append(
            service.call(method, path.format(id=person["_id"]), headers=headers, json=body)
        )
    assert problem(responses[0]) == (403, "confirmation-needed")
    assert responses[1].status_code < 300


def test_volunteer_without_powers_is_not_asked_to_confirm_a_reset(service):
    person = service.person("volunteer")
    reset(service, person["phone"])
    token = service.sign_in(person["phone"], NEW_PASSWORD)["Authorization"].partition(" ")[2]
    assert "当面" not in open_browser(service.app, token).get("/me").text
    assert "王小芳" not in open_tasks(browser_as(service, "coordinator"), "volunteers").text


def test_second_factor_from_before_the_reset_opens_powers(service):
    secret, phone = enable_second_factor(service), service.person("coordinator")["phone"]
    reset(service, phone)
    response = sign_in(service, phone, NEW_PASSWORD, one_time_code=current_code(service, secret))
    assert identity_of(service, bearer(response)).has("coordinator")


def test_second_factor_from_after_a_reset_opens_nothing_even_after_another_reset(service):
    phone, path = service.person("volunteer")["phone"], "/volunteers/me/second-factor"
    reset(service, phone)
    service.clock.advance(seconds=5)
    headers = service.sign_in(phone, NEW_PASSWORD)
    secret = service.call("POST", path, headers=headers, json={}).get_json()["secret"]
    service.call(
        "PUT", path, headers=headers, json={"one_time_code": current_code(service, secret)}
    )
    reset(service, phone)
    response = sign_in(service, phone, NEW_PASSWORD, one_time_code=current_code(service, secret))
    assert not identity_of(service, bearer(response)).opens_powers


def test_server_reset_lets_an_office_of_one_back_in(service):
    person = service.person("root")
    reset(service, person["phone"])
    code, _ = reset_from_server(
        person["_id"], service.store.database, service.clock(), clears_second_factor=False
    )
    body = {"number": person["number"], "code": code, "new_password": PASSWORD}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204
    assert identity_of(service, service.sign_in(person["phone"])).has("administrator")


def test_first_code_ends_what_was_set_up_without_the_phone(service):
    key, his = register(service, email="him@example.cn", wants_email=True)
    hers = bearer(use_new_code(service, HER_PHONE))
    service.clock.advance(seconds=5)
    assert service.call("GET", "/volunteers/me", headers=hers).status_code == 200
    assert service.call("GET", "/volunteers/me", headers=his).status_code == 401
    assert problem(sign_in(service)) == (422, "phone-proof-needed")
    assert last_state(service, key)["email"] is None
    assert service.store.people.get(key)["generation"]


def test_session_of_another_account_does_not_restore_a_password(service):
    register(service)
    use_new_code(service, HER_PHONE)
    service.signed_in("volunteer")
    his_own = bearer(use_new_code(service, service.person("volunteer")["phone"]))
    assert problem(sign_in(service, headers=his_own)) == (422, "phone-proof-needed")


def test_owner_gets_her_password_and_email_back_by_showing_both(service):
    key, _ = register(service, email="her@example.cn", wants_email=True)
    hers = bearer(use_new_code(service, HER_PHONE))
    browser = open_browser(service.app, hers["Authorization"].partition(" ")[2])
    assert "输入一次密码即可恢复" in browser.get("/me").text
    assert identity_of(service, bearer(sign_in(service, headers=hers))).opens_powers
    assert last_state(service, key)["email"] == "her@example.cn"
    assert sign_in(service).status_code == 201


def test_password_sent_with_the_first_code_ends_nothing(service):
    _, headers = register(service)
    request_code(service, HER_PHONE)
    body = {"phone": HER_PHONE, "code": sent_codes(service)[-1], "password": PASSWORD}
    assert service.call("PUT", "/sessions/sms-code", json=body).status_code == 200
    assert service.call("GET", PROOF, headers=headers).get_json() == {"proved": True}


def test_reset_as_the_first_proof_removes_a_strangers_email(service):
    key, _ = register(service, email="him@example.cn", wants_email=True)
    reset(service, HER_PHONE)
    assert last_state(service, key)["email"] is None


def test_registration_page_proves_the_number(service):
    page = filled_form(service, open_browser(service.app)).submit().follow()
    form = form_with(page, "code")
    form["code"] = "000 00x"
    form = form_with(form.submit(expect_errors=True), "code")
    form["code"] = sent_codes(service)[-1]
    assert "手机号已验证" in form.submit().follow().text
    service.clock.advance(seconds=61)
    assert use_new_code(service, HER_PHONE).status_code == 200
    assert sign_in(service).status_code == 201


def test_proof_of_one_number_does_not_carry_over_to_the_next(service):
    _, headers = register(service, phone=SPARE)
    assert service.call("POST", PROOF, headers=headers).status_code == 204
    code = {"code": sent_codes(service)[-1]}
    assert service.call("PUT", PROOF, headers=headers, json=code).status_code == 204
    assert service.call("POST", PROOF, headers=headers).status_code == 204
    service.call("PATCH", "/volunteers/me", headers=headers, json={"phone": HER_PHONE})
    late_code = {"code": sent_codes(service)[-1]}
    assert service.call("PUT", PROOF, headers=headers, json=late_code).status_code == 422
    use_new_code(service, HER_PHONE)
    assert problem(sign_in(service)) == (422, "phone-proof-needed")


def test_number_that_signed_in_under_an_earlier_release_counts_as_proved(service):
    key, _ = register(service)
    service.store.people.collection.update_one({"_id": key}, {"$unset": {"phone_proved_at": ""}})
    service.store.sign_ins.record([key], "", "", service.clock(), went_well=True)
    use_new_code(service, HER_PHONE)
    assert sign_in(service).status_code == 201


def test_numbers_that_one_coordinator_changed_prove_nothing_until_another_confirms(service):
    key, number = service.person("volunteer")["_id"], card(sequence=492)
    edit = {"phone": SPARE, "identity": {"kind": "resident_card", "number": number}}
    assert service.call("PATCH", f"/volunteers/{key}", "coordinator", json=edit).status_code == 200
    offer = use_new_code(service, SPARE).get_json()
    assert problem(choose(service, offer, id_ending=number[-6:])) == (422, "id-ending-wrong")
    assert problem(vouch(service, key, "coordinator")) == (403, "issuer-vouches")
    page = browser_as(service, "administrator").get(f"/office/people/{key}?tab=account")
    assert "修改了手机号" in page.text
    assert vouch(service, key, "administrator").status_code == 200
    tokens = choose(service, offer, id_ending=number[-6:])
    assert not identity_of(service, bearer(tokens)).provisional


def test_changed_phone_with_the_true_id_number_opens_a_provisional_session(service):
    key = service.person("volunteer")["_id"]
    service.call("PATCH", f"/volunteers/{key}", "coordinator", json={"phone": SPARE})
    offer = use_new_code(service, SPARE).get_json()
    tokens = choose(service, offer, id_ending=service.identity_numbers["volunteer"][-6:])
    body = {"refresh_token": tokens.get_json()["refresh_token"]}
    headers = bearer(service.call("POST", "/sessions/refresh", json=body))
    edit = service.call("PATCH", "/volunteers/me", headers=headers, json={"skills": ["理发"]})
    assert problem(edit) == (403, "not-vouched")
    assert sign_in(service, SPARE).status_code == 201, "her own password is untouched"


def test_each_of_two_coordinators_confirms_only_the_others_step(service):
    key = service.person("volunteer")["_id"]
    identity = {"identity": {"kind": "resident_card", "number": card(sequence=492)}}
    service.call("PATCH", f"/volunteers/{key}", "coordinator", json={"phone": SPARE})
    service.call("PATCH", f"/volunteers/{key}", "administrator", json=identity)
    assert vouch(service, key, "coordinator").get_json()["unconfirmed"] == ["phone"]
    assert vouch(service, key, "coordinator").status_code == 403
    assert vouch(service, key, "administrator").get_json()["unconfirmed"] == []


def test_claim_that_one_coordinator_accepts_opens_no_later_power_and_no_spending(service):
    key, body = enter_with_document(service, phone=HER_PHONE)
    claim = file_claim(service, body, phone=SPARE)
    assert service.call("POST", f"{claim}/accept", "coordinator", json={}).status_code == 200
    give_pairing(service, key)
    assert identity_of(service, service.sign_in(SPARE)).proof == "staff"
    assert last_state(service, key)["handed_over"]
    assert vouch(service, key, "coordinator").status_code == 403
    assert vouch(service, key, "administrator").status_code == 200
    assert identity_of(service, service.sign_in(SPARE)).opens_powers
    assert not last_state(service, key)["handed_over"]


@pytest.mark.parametrize("cause", ["power", "own ID number", "own phone"])
def test_claim_is_provisional_like_a_sign_in_code(service, cause):
    key, body = enter_with_document(service, phone=HER_PHONE)
    phone = service.person("coordinator")["phone"] if cause == "own phone" else SPARE
    if cause == "power":
        give_pairing(service, key)
    elif cause == "own ID number":
        body["identity"] = {"kind": "resident_card", "number": card(sequence=492)}
        edit = {"identity": body["identity"]}
        service.call("PATCH", f"/volunteers/{key}", "coordinator", json=edit)
    claim = file_claim(service, body, phone=phone)
    assert service.call("POST", f"{claim}/accept", "coordinator", json={}).status_code == 200
    assert identity_of(
        service, service.sign_in(service.store.people.get(key)["number"])
    ).provisional
    changed = [row["data"]["what"] for row in service.events(_id=key) if "what" in row["data"]]
    assert changed == ["password", "phone"], "the number on file is notified"


def test_no_code_claims_a_record_with_powers_or_a_phone_that_staff_changed(service):
    helper, helpers_body = enter_with_document(service, phone=HER_PHONE)
    give_pairing(service, helper)
    other, body = enter_with_document(service, number=card(sequence=494), phone="13712340001")
    service.call("PATCH", f"/volunteers/{other}", "coordinator", json={"phone": SPARE})
    for claim_body in (helpers_body, body):
        file_claim(service, claim_body)
    assert codes_sent_to(service, helper) == codes_sent_to(service, other) == []


@pytest.mark.parametrize("way", ["code", "coordinator"])
def test_power_that_arrives_after_a_claim_stays_closed_and_asks_for_confirmation(service, way):
    def list_tasks():
        tasks = service.call("GET", "/today/volunteers", "administrator").get_json()["items"]
        return [task["subject_id"] for task in tasks if task["kind"] == "password_reset"]

    key, body = enter_with_document(service, phone=HER_PHONE)
    claim = file_claim(service, body)
    if way == "code":
        code = {"code": codes_sent_to(service, key)[-1]}
        assert service.call("PUT", f"{claim}/code", json=code).status_code < 300
    else:
        assert service.call("POST", f"{claim}/accept", "coordinator", json={}).status_code == 200
    assert identity_of(service, service.sign_in(HER_PHONE)).holder_id is None

    replicated = {power.kind: ("activities", power) for power in activities.INVENTORY.powers}
    replicated |= {power.kind: ("registers", power) for power in registers.INVENTORY.powers}
    assert {"in_charge", "pairing", "desk_seat", "adviser"} <= replicated.keys()
    revisions = count(1)
    for publisher, power in replicated.values():
        held = {"kind": power.kind, "organisation_id": None, "zh": "", "en": "", "page": ""}
        for powers, expected in (([held], [key]), ([], [])):
            data = {"volunteer_id": key, "powers": powers, "revision": next(revisions)}
            service.store.powers.keep([{"type": f"{publisher}.powers_changed", "data": data}])
            assert list_tasks() == expected, power.kind
    assert vouch(service, key, "administrator").status_code == 200
    assert identity_of(service, service.sign_in(HER_PHONE)).holder_id == key


def test_whoever_typed_a_listed_number_cannot_confirm_its_claim(service):
    record_id = add_listed(service, phone=SPARE)  # by "coordinator"
    key, headers = register(service, name="李桂英", phone=SPARE)
    service.call("POST", "/volunteers/me/claim-code", headers=headers)
    code = {"code": codes_sent_to(service, record_id)[-1]}
    assert (
        service.call("PUT", "/volunteers/me/claim-code", headers=headers, json=code).status_code
        < 300
    )
    assert not identity_of(service, service.sign_in(SPARE)).opens_powers
    assert problem(vouch(service, key, "coordinator")) == (403, "issuer-vouches")


def test_merge_limits_the_survivor_until_it_is_confirmed_or_undone(service):
    victim, (twin, _) = service.person("volunteer")["_id"], register(service, phone=SPARE)
    merge(service, victim, twin)
    assert identity_of(service, service.sign_in(SPARE)).proof == "staff"
    assert last_state(service, twin)["handed_over"]
    service.call("POST", f"/volunteers/{victim}/unmerge", "coordinator", json={"reason": "两个人"})
    assert identity_of(service, service.sign_in(SPARE)).opens_powers
    assert not last_state(service, twin)["handed_over"]


def test_merge_leaves_the_survivors_own_powers_open(service):
    organiser = service.person("organiser")
    merge(service, add_listed(service), organiser["_id"])
    assert identity_of(service, service.sign_in(organiser["phone"])).has("organiser")


@pytest.mark.parametrize("way", ["linked first", "linked afterwards", "through a record"])
def test_invented_guardian_takes_a_mothers_place_only_after_a_second_confirmation(service, way):
    mother, child = service.person("volunteer")["_id"], register_child(service)
    invented, _ = register(service, phone=SPARE)
    link(service, child, mother)
    if way == "linked afterwards":
        give_pairing(service, invented)
    else:
        link(service, child, invented)
    if way == "through a record":
        record, _ = enter_with_document(service, number=card(sequence=494), phone=HER_PHONE)
        merge(service, mother, record)
        mother = record
    earlier = service.sign_in(SPARE)
    merge(service, mother, invented)
    link(service, child, invented)
    service.clock.advance(seconds=5)
    assert identity_of(service, service.sign_in(SPARE)).child_ids == ()
    assert service.call("GET", "/volunteers/me", headers=earlier).status_code == 401
    assert problem(vouch(service, invented, "coordinator")) == (403, "issuer-vouches")
    vouch(service, invented, "administrator")
    assert identity_of(service, service.sign_in(SPARE)).child_ids == (child,)


def test_merging_her_second_account_never_locks_a_coordinator_out(service):
    coordinator, (twin, _) = service.person("coordinator"), register(service, phone=SPARE)
    body = {
        "into": coordinator["_id"],
        "reason": "同一个人",
        "documents_checked": True,
        "phone_checked": True,
    }
    assert service.call("POST", f"/volunteers/{twin}/merge", "root", json=body).status_code == 200
    assert identity_of(service, service.sign_in(coordinator["phone"])).has("coordinator")


def test_merge_into_a_record_with_another_phone_lets_no_code_claim_the_hours(service):
    victim, _ = enter_with_document(service, phone=HER_PHONE)
    twin, body = enter_with_document(service, number=card(sequence=494), phone=SPARE)
    merge(service, victim, twin)
    file_claim(service, body)
    assert codes_sent_to(service, twin) == []
