"""An office's only cadre finishes ordinary jobs, and every refusal shows her the way."""

from tests.integration.activities.back_entries.town import at


def test_her_queues_list_what_she_recorded_herself_until_she_has_a_colleague(town):
    host = {"organisation_id": town.county.organisation("East Town").id, "kind": "宣传"}
    times = {"start": at(28, 8).isoformat(), "end": at(28, 20).isoformat()}
    [long] = town.call("POST activities/held", title="普法宣传", **host, **times)["shifts"]
    town.submit({"shift_id": long["shift_id"], "volunteer_id": town.fang.id}, alone_reason="")
    times = {"check_in_at": at(13, 9).isoformat(), "check_out_at": at(13, 11).isoformat()}
    town.call("POST back-entries", **town.line(13, town.mei), **times, reason="手机没电")

    def count_waiting():
        routes = ("approvals", "back-entries?waiting=true")
        return [len(town.call(f"GET {route}")["items"]) for route in routes]

    assert count_waiting() == [1, 1]
    assert "王芳" in town.browser().get("/office/approvals")
    town.appoint(town.sun)
    assert count_waiting() == [0, 0]


def take_role(town):
    grant = {"role": "coordinator", "organisation_id": town.county.organisations[0].id}
    town.call("POST grants", volunteer_id=town.cadre.id, **grant, alone_reason="只有我一名干部")
    town.county.expire_tokens()


def submit(page, field, button=None, **values):
    """Fill in the page's form that has ``field``, and submit it with a (name, value) button."""
    form = next(form for form in page.forms.values() if field in form.fields)
    for name, value in values.items():
        form[name] = value
    name, value = button or (None, None)
    return form.submit(name, value=value, expect_errors=True)


def test_she_records_a_first_family_with_its_visit_gift_and_concern(town):
    take_role(town)
    browser = town.browser()
    form = browser.get("/desk/visits/new").click("Add family")
    family = submit(form, "consent", name="张阿婆", consent="self", types=["elderly"]).follow()
    assert "张阿婆" in family.html.h1.text
    seen = ("outcome", "seen")

    assert submit(family.click("Record visit"), "outcome", seen).status_int == 303
    assert submit(family.click("Add gift"), "cash", kind="gift", cash="200").status_int == 303

    refused = submit(family.click("Record visit"), "outcome", seen, concern="help", note="想离婚")
    submit(refused.click("Staff it myself"), "alone_reason", alone_reason="只有我一名干部")
    assert submit(refused, "outcome", seen).status_int == 303
