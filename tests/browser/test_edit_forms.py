"""Find every edit form and API edit of the running system, and check that it detects conflicts.

An edit form carries a hidden ``revision`` that covers the values it showed; the API uses ETag and
If-Match. Saving with a stale one must give 412. ``pages_of`` lists a service's pages, each with its
route (``rule``), a real ``path`` and the user who may open it (``who``).

``office`` is the running sample installation, reached through its API. ``office.known`` has the ids
of its sample records.
"""

import re
from urllib.parse import unquote, urlencode

import pytest
import requests
from bs4 import BeautifulSoup

from shared.contracts.catalogue import SERVICES
from tests.browser.page_urls import pages_of
from tests.support.pages import fields_of

# Pages whose forms are prefilled with defaults for a new record or a decision. A decision is
# guarded by the state of its record.
CREATING = re.compile(
    r"/(new|add|enter|import(-\w+)?|export|register|document|held|repeat|message|invite|paper)$|/new/"
    r"|^/help$|/(pass-on|hand-?over)$|/move-in$|^/desk/archives$"
    r"|^/office/hours/certificates/print$"
    r"|^/organise/(now|bulletins|<string:activity_id>/close)$"
    r"|^/office/reports/templates$"
    r"|^/office/(approvals|findings|objections|transfers)/|^/desk/\w+/<string:key>$"
)
# PUT routes whose whole effect is stated in the request, so that no stale value is written back.
# Those that take a one-time code edit no record: the code proves who the caller is.
UNCONDITIONAL = re.compile(
    r"password$|/second-factor$|/pair-check$|/members/|/calendar/days$|/rosters/views$"
    r"|/name-choice$"
    r"|/sessions/sms-code$|/me/claim-code$|/me/phone-proof$|/claims/\{claim_id\}/code$"
)


def prefilled(form):
    """Return the names of the controls that show a value, with list indexes replaced by *."""
    controls = form.select(
        "input[value]:not([value=''], [type=hidden], [type=checkbox], [type=radio]),"
        "input[checked], select:has(option[selected]), textarea:not(:empty)"
    )
    return {re.sub(r"\.\d+\.", ".*.", control["name"]) for control in controls}


def problems_of(form, address, client):
    """Yield what is wrong with a form's conflict detection, submitting it with a stale revision."""
    revision = form.select_one("[name=revision]")
    if revision is None:
        # A field with a hidden twin, such as ``end.was``, is written only if the user changed it.
        exposed = {name for name in prefilled(form) if not form.select(f"[name='{name}.was']")}
        if exposed and not CREATING.search(address.rule):
            yield f"has no revision, but shows values for {sorted(exposed)}"
        return
    covered = {unquote(entry.partition(":")[0]) for entry in revision["value"].split(",")}
    if missing := prefilled(form) - covered:
        yield f"the revision does not cover {sorted(missing)}"
    revision["value"] = "out of date"
    for upload in form.select("[type=file]"):
        upload.decompose()
    response = client.post(
        form.get("action") or address.path,
        data=urlencode(fields_of(form)),
        headers={"Content-Type": "application/x-www-form-urlencoded"},
    )
    conflict = BeautifulSoup(response.text(), "lxml").select_one(".conflict")
    if response.status != 412 or conflict is None:
        yield f"a stale revision gets {response.status} and no conflict notice"
    elif rows := conflict.select("tbody tr"):
        yield f"untouched fields look edited: {[row.get_text('|') for row in rows]}"


@pytest.mark.parametrize("service", SERVICES)
def test_every_form_that_shows_stored_values_detects_conflicts(service, office, browsers):
    contexts, problems, edit_forms = {}, [], 0
    for address in pages_of(office, service):
        if address.who not in contexts:
            contexts[address.who] = browsers.signed_in_context(address.who)
        client = contexts[address.who].request
        page = BeautifulSoup(client.get(address.path).text(), "lxml")
        edit_forms += len(page.select("[name=revision]"))
        for form in page.select("main form[method=post]"):
            problems += [f"{address.rule}: {text}" for text in problems_of(form, address, client)]
    for context in contexts.values():
        context.close()
    assert not problems, "\n".join(problems)
    assert edit_forms


@pytest.mark.parametrize("service", SERVICES)
def test_every_api_edit_takes_if_match(service, office):
    edits = {
        path: [parameter.get("name") for parameter in operation.get("parameters", ())]
        for path, item in office.client.get(f"/api/{service}/openapi.json")["paths"].items()
        for method, operation in item.items()
        if method in ("put", "patch") and not UNCONDITIONAL.search(path)
    }
    assert edits
    assert [path for path, names in edits.items() if "If-Match" not in names] == []


@pytest.mark.parametrize(
    ("method", "path", "fields"),
    [
        ("PATCH", "teams/{team_id}", ["name"]),
        ("PATCH", "organisations/{organisation_id}", ["name"]),
        ("PATCH", "volunteers/{helper_id}", ["name"]),
        ("PATCH", "volunteers/me", ["language"]),
        ("PATCH", "offers/{offer_id}", ["title"]),
        ("PUT", "certificates/issuers/{organisation_id}", ["responsible", "handler", "contact"]),
        ("PUT", "places/{place_id}", ["title", "type", "address"]),
        ("PUT", "preferences", ["language", "email"]),
    ],
)
def test_an_edit_accepts_only_the_etag_that_was_read(method, path, fields, office):
    url = f"{office.url}/api/v1/{path.format(**office.known)}"
    with requests.Session() as client:
        client.headers["Authorization"] = f"Bearer {office.people['administrator'].token}"
        read = client.get(url)
        body = {name: read.json()[name] for name in fields}
        stale = client.request(method, url, json=body, headers={"If-Match": '"0"'})
        saved = client.request(method, url, json=body, headers={"If-Match": read.headers["ETag"]})
        assert (stale.status_code, saved.status_code) == (412, 200), saved.text
        assert saved.headers["ETag"] == client.get(url).headers["ETag"]
