"""Every office page opens in both languages, and only for its role.

``office_site.open(who, grants, language)`` returns a signed-in browser: APPROVER acts as a
coordinator and FILER as an organiser. ``office_site.visitor`` returns a browser of VOLUNTEER,
who has no role, or an anonymous one.
"""

import pytest

from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.office_api import APPROVER, FILER
from tests.integration.hours.office_site import COORDINATORS, ORGANISERS, OfficeSite
from tests.support.samples import sample

FOR_ORGANISERS = (
    "/office", "/office/hours", "/office/back-entries",
    "/office/corrections", "/office/rules", "/office/reports", "/office/records/honours",
    "/office/records/evaluations/new", "/office/shop",
    "/office/shop/reservations", "/office/shop/offers", "/office/hours/calendar",
)  # fmt: skip
FOR_COORDINATORS = (
    "/office/approvals", "/office/objections", "/office/findings", "/office/hours/stars",
    "/office/transfers", "/office/transfers/successions", "/office/hours/freezes",
    "/office/rules/waiting", "/office/rules/change", "/office/rules/trials",
    "/office/rules/trials/new", "/office/reports/export", "/office/records/honours/new",
    "/office/shop/offers/new", "/office/hours/certificates", "/office/reports/paper",
)  # fmt: skip


@pytest.mark.parametrize("path", sample([*FOR_ORGANISERS, *FOR_COORDINATORS], "office pages"))
def test_a_page_opens_for_its_role_in_both_languages(office_site: OfficeSite, path: str) -> None:
    for language, sign in (("zh", "办公"), ("en", "Office")):
        page = office_site.open(APPROVER, COORDINATORS, language).get(path)
        assert sign in page.text
        assert len(page.html.find_all("h1")) == 1
        ids = [element["id"] for element in page.html.find_all(id=True)]
        assert len(ids) == len(set(ids)), "duplicate element id"
        for field in page.html.select("main input:not([type=hidden]), main select, main textarea"):
            label = field.get("aria-label") or field.find_parent("label")
            assert label or page.html.select(f"label[for='{field['id']}']"), field
    organiser = office_site.open(FILER, ORGANISERS).get(path, status="*")
    assert organiser.status_int == (403 if path in FOR_COORDINATORS else 200)
    assert office_site.visitor(office_site.api.application, VOLUNTEER).get(path, status=403)
    nobody = office_site.visitor(office_site.api.application).get(path)
    assert nobody.status_int == 303
    assert "/sign-in?next=" in nobody.location


@pytest.mark.parametrize(
    "path", ["/office/rules", "/office/reports", "/office", "/office/records/honours"]
)
def test_invalid_query_parameters_are_ignored(office_site: OfficeSite, path: str) -> None:
    query = "?organisation_id=x&year=abc&date=yesterday&kind=fame&limit=-5&nothing=1"
    assert office_site.open().get(path + query).status_int == 200
