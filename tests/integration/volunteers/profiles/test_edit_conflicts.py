"""Two people edit one record, and neither change is lost.

The coordinator opens the volunteer's edit form (``open_form``), and the administrator meanwhile
changes the record through the API (``patch``). The stale form is refused with 412 and a table of
conflicts, whose rows are (field, latest value, value in the form).

``service`` is the volunteers service (see conftest.py). Its accounts include "administrator" (of
the county 东区), "coordinator" (of the county 东区) and "volunteer" (王小芳, in the town 东一镇).
The third argument of ``call`` is the account that sends the request.
"""

from concurrent.futures import ThreadPoolExecutor

from tests.support.pages import open_browser


def open_form(service):
    token = service.signed_in("coordinator")["Authorization"].removeprefix("Bearer ")
    browser = open_browser(service.app, token, "en")
    return edit_form(browser.get(f"/office/people/{service.person('volunteer')['_id']}/change"))


def edit_form(page):
    return next(form for form in page.forms.values() if "revision" in form.fields)


def patch(service, headers=None, as_="administrator", **fields):
    path = f"/volunteers/{service.person('volunteer')['_id']}"
    return service.call("PATCH", path, as_, json=fields, headers=headers or {})


def conflict_rows(page):
    return [
        [cell.text for cell in row.select("th, td")]
        for row in page.html.select(".conflict tbody tr")
    ]


def test_a_stale_form_keeps_both_the_new_phone_and_what_was_typed(service):
    form = open_form(service)
    patch(service, phone="13700001111")
    form["name"] = "王晓芳"
    refused = form.submit(status=412)
    assert service.person("volunteer")["name"] == "王小芳"
    [(_, latest, _)] = conflict_rows(refused)
    assert latest.endswith("137 0000 1111")
    edit_form(refused).submit(status=303)
    person = service.person("volunteer")
    assert (person["name"], person["phone"][-11:]) == ("王晓芳", "13700001111")


def test_both_values_are_shown_when_both_edited_a_field(service):
    form = open_form(service)
    patch(service, name="王小方", organisation_id=service.organisation_id("东一村"))
    form["name"] = "<b>王晓芳"
    refused = form.submit(status=412)
    name, organisation = conflict_rows(refused)
    assert name == ["Name", "王小方", "<b>王晓芳"]
    assert organisation[:2] == ["Organisation", "东一村"]
    assert edit_form(refused)["name"].value == "<b>王晓芳"


def test_redisplaying_a_form_does_not_hide_a_conflict(service):
    token = service.signed_in("volunteer")["Authorization"].removeprefix("Bearer ")
    form = edit_form(open_browser(service.app, token, "en").get("/me/organisation"))
    patch(service, organisation_id=service.organisation_id("东一村"))
    searched = form.response.goto("", "post", params=[*form.submit_fields(), ("find", "1")])
    assert conflict_rows(edit_form(searched).submit(status=412))[0][1] == "东一村"


def test_submitting_twice_is_no_conflict(service):
    form = open_form(service)
    form["phone"] = "137 0000 1111"
    assert [form.submit().status_code for _ in range(2)] == [303, 303]


def test_only_one_of_several_simultaneous_saves_succeeds(service):
    forms = {name: open_form(service) for name in ("王一", "王二", "王三", "王四")}

    def save(name):
        forms[name]["name"] = name
        return forms[name].submit(status="*").status_code

    with ThreadPoolExecutor(4) as pool:
        statuses = dict(zip(forms, pool.map(save, forms), strict=True))
    assert sorted(statuses.values()) == [303, 412, 412, 412]
    assert statuses[service.person("volunteer")["name"]] == 303


def test_if_match_is_optional_and_lets_a_retry_through(service):
    etag = patch(service, name="王一").headers["ETag"]
    retried = {"If-Match": f"W/{etag}", "Idempotency-Key": "rename"}
    assert [patch(service, retried, name="王二").status_code for _ in range(2)] == [200, 200]
    for stale in (etag, "nonsense"):
        assert patch(service, {"If-Match": stale}, name="王三").status_code == 412
    assert service.person("volunteer")["name"] == "王二"
    assert patch(service, {"If-Match": "*"}, name="王三").status_code == 200
