"""The URL of every page of every service, filled with ids from the sample office.

The services list their own routes (``tests.browser.routes``), so no page is missed. A new page
needs an entry here only if it has a new kind of URL parameter.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache

from shared.contracts.catalogue import SERVICES
from tests.browser import sample_awards
from tests.browser.sample_office import SampleOffice

_PART = re.compile(r"<(?:[^<>]*:)?(\w+)>")

# The role that opens a page, where the route's guard is looser than its operation.
_ROLES = (
    ("/organise", "organiser"),
    ("/onsite", "organiser"),
    ("/office", "coordinator"),
    ("/hours/people", "coordinator"),
    ("/notice", "late"),
    ("/desk", "coordinator"),
)

# The record behind each URL parameter, by page. Others use the sample office's names.
_PARTS = {
    **sample_awards.PARTS,
    "/organise/<string:activity_id>/archive": {"activity_id": "over_id"},
    "/organise/<string:activity_id>/close": {"activity_id": "over_id"},
    "/organise/<string:activity_id>/summary": {"activity_id": "over_id"},
    "/organise/<string:activity_id>": {"activity_id": "chosen_id"},
    "/c/attendances/<string:sign_up_id>": {"sign_up_id": "over_sign_up_id"},
    "/onsite/<string:shift_id>/move/<string:sign_up_id>": {"sign_up_id": "here_sign_up_id"},
    "/office/people/<string:volunteer_id>": {"volunteer_id": "helper_id"},
    "/office/activities/kiosks/codes/<string:volunteer_id>": {"volunteer_id": "helper_id"},
    "/organise/in-charge/<string:volunteer_id>": {"volunteer_id": "helper_id"},
    "/my/corrections/<string:key>": {"key": "correction_id"},
    "/office/corrections/<string:key>": {"key": "correction_id"},
    "/office/back-entries/<string:key>": {"key": "back_entry_id"},
    "/office/objections/<string:key>": {"key": "objection_id"},
    "/office/rules/rows/<string:key>": {"key": "rule_row_id"},
    "/office/rules/trials/<string:key>": {"key": "trial_id"},
    "/office/shop/offers/<string:key>": {"key": "offer_id"},
    "/office/findings/<string:key>": {"key": "finding_id"},
    "/office/transfers/<string:key>": {"key": "transfer_id"},
    "/office/hours/freezes/<string:key>": {"key": "late_id"},
    "/office/hours/lines/<string:key>": {"key": "journal_id"},
    "/office/records/honours/<string:key>": {"key": "honour_id"},
    "/office/activities/import/<string:job_id>": {"job_id": "activities_job_id"},
    "/office/people/import-hours/<string:job_id>": {"job_id": "import_id"},
    "/office/people/import/<string:job_id>": {"job_id": "volunteers_job_id"},
    "/office/people/import/<string:job_id>/undo": {"job_id": "volunteers_job_id"},
    "/certificates/<string:number>": {"number": "certificate_number"},
    "/desk/plan/items/<string:key>/hand-down": {"key": "task_id"},
    "/desk/plan/items/<string:key>/targets": {"key": "task_id"},
    "/desk/tasks/<string:key>": {"key": "task_id"},
    "/desk/tasks/<string:key>/change": {"key": "task_id"},
    "/desk/projects/<string:key>": {"key": "project_id"},
    "/desk/projects/<string:key>/change": {"key": "project_id"},
    "/desk/calls/<string:key>": {"key": "call_id"},
    "/desk/calls/<string:key>/change": {"key": "call_id"},
    "/desk/applications/<string:key>": {"key": "application_id"},
    "/desk/applications/<string:key>/change": {"key": "application_id"},
    "/desk/places/<string:key>": {"key": "place_id"},
    "/desk/places/<string:key>/door": {"key": "place_id"},
    "/places/<string:key>": {"key": "place_id"},
    "/desk/registers/<string:name>": {"name": "register"},
    "/desk/registers/<string:name>/columns": {"name": "register"},
    "/desk/reported/<string:key>": {"key": "reported_id"},
    "/desk/indicators/<string:key>": {"key": "indicator_id"},
    "/desk/indicators/<string:key>/change": {"key": "indicator_id"},
    "/desk/expenses/<string:key>": {"key": "expense_id"},
    "/desk/places/<string:key>/change": {"key": "place_id"},
}

# Cases with a page per transition: the sample case, and the pages that its state offers.
# The other transitions have the same generated form.
_CASES = {
    "/desk/incidents/<string:key>": ("incident_id", ("", "/change", "/report")),
    "/desk/families/<string:key>": ("family_id", ("", "/change")),
    "/desk/pairings/<string:key>": ("pairing_id", ("", "/change")),
    "/desk/visits/<string:key>": ("visit_id", ("",)),
    "/desk/committee-terms/<string:key>": ("committee_term_id", ("", "/handover", "/roster")),
    "/desk/committee-members/<string:key>": (
        "committee_member_id",
        ("", "/change", "/record", "/volunteers"),
    ),
    "/desk/venue-types/<string:key>": ("venue_type_id", ("", "/change")),
    "/desk/monitored-indicators/<string:key>": ("monitored_indicator_id", ("", "/change")),
    "/desk/committee-duties/<string:key>": ("committee_duty_id", ("",)),
    "/desk/office-notices/<string:key>": ("office_notice_id", ("", "/paper")),
    "/desk/returns/<string:key>": ("return_id", ("", "/pass-on", "/paper")),
    "/desk/gifts/<string:key>": ("gift_id", ("",)),
    "/desk/screenings/<string:key>": ("screening_id", ()),
    "/desk/visit-pauses/<string:key>": ("pause_id", ()),
    "/desk/members/<string:key>": ("desk_member_id", ("", "/set_contact", "/end")),
    "/desk/requests/<string:key>": (
        "help_request_id",
        (
            "",
            "/change",
            "/accesses",
            "/record",
            "/retention",
            "/police_report",
            "/safety_plan",
            "/hand_over",
        ),
    ),
}
_PARTS |= {case + page: {"key": key} for case, (key, pages) in _CASES.items() for page in pages}

_QUERIES = {
    "/office/search": "?word=1",
    "/office/hours/certificates/print": "?volunteer_ids={helper_id}",
    "/office/records/commendations/new": "?volunteer_ids={helper_id}",
    "/office/records/star-certificates": "?volunteer_ids={helper_id}",
    "/desk/visits/new": "?family_id={family_id}",
    "/certificates/<string:number>": "?c={certificate_code}",
    "/my/corrections/new": "?journal_id={journal_id}",
    "/office/rosters": "?show=1",
    "/office/schedule/day": "?shift={shift_id}",
    "/office/schedule/duties/<string:duty_id>": "?month={duty_month}",
    "/office/schedule/duties/<string:duty_id>/import": "?month={duty_month}",
    "/office/schedule/duties/<string:duty_id>/sheet": "?month={duty_month}",
    "/office/schedule/duties/<string:duty_id>/attendance": "?month={duty_month}",
    "/office/schedule/duties/<string:duty_id>/sign-in-sheet": "?month={duty_month}",
    "/desk/figures": "?what=presence&first={year}-01-01&last={year}-12-31",
}

# URLs that are not pages: files, and endpoints for our own scripts and fragments.
_FILES = re.compile(
    r"/parts/|\.(pdf|ics|svg|jpg|png|webp|js|css|csv|xlsx|zip|docx|json)$|<string:kind>$|/proof$|/photos/|(?<!^/organise)/now$|/fresh$"
    r"|^/onsite/[^/]+/list$|/template(?!s)|/session/renew$|^/MP_verify_"
)
# Form targets whose GET redirects to a page that is already listed.
_REDIRECTS = re.compile(
    r"/(sign-up|withdraw|renew|decide|read-all|print-certificates|rota)$|<any\('in','out'\):way>$"
    r"|^/office/people/(commend|star-certificates)$"
)
# Pages that need months of data; tests/integration/hours opens them.
_EXCLUDED = {
    "/sign-in/wechat": "only inside WeChat: see test_wechat.py",
    "/sign-in/wechat/finish": "a step of WeChat's authorisation",
    "/messages/wechat/return": "a step of WeChat's authorisation",
    "/messages/wechat/events": "only for WeChat's signed requests",
    "/c/join/<string:ticket>": "only after typing the digits of a shift without a place in it",
    "/sign-in/sms": "only after asking for an SMS code",
    "/me/phone": "only where SMS is set up",
    "/sign-in/choose": "only during a sign-in on a shared phone",
    "/office/reports/templates/<string:template_id>/handovers": "leads to the template",
    "/office/reports/templates/<string:template_id>/month": "a download",
    "/office/reports/handovers/<string:handover_id>/file": "leads to the hand-over",
    "/office/schedule/attendance": "leads to a month's or a shift's attendance",
    "/office/settings/keys/<string:api_key_id>": "an API key: see test_api_keys.py",
    "/office/people/claims/<string:claim_id>": "an imported person who registers",
    "/me/pair-checks/<string:volunteer_id>": "opened from the day's list: see test_pairs.py",
    "/office/hours/certificates/prints/<string:print_id>": "only for the coordinator who printed",
    "/office/people/import-hours/records/<string:import_id>/reverse": "as a cancellation",
    "/office/organisations/import/<string:job_id>": "as an import of volunteers",
    "/office/teams/import/<string:job_id>": "as an import of volunteers",
    "/office/people/import-qualifications/<string:job_id>": "as an import of volunteers",
    "/office/records/import-honours/<string:job_id>": "as an import of volunteers",
    "/office/records/import-trainings/<string:job_id>": "as an import of volunteers",
    "/desk/families/import/<string:job_id>": "as an import of volunteers",
    "/desk/committee/import/<string:job_id>": "as an import of volunteers",
    "/desk/registers/custom/<string:custom_register_id>/import/<string:job_id>": "likewise",
    "/desk/registers/custom/<string:custom_register_id>/<string:custom_row_id>"
    "/attachments/<string:attachment_id>": "a file",
    "/desk/plan/import/<string:draft_id>": "see test_scenario_plan_and_registers.py",
    "/desk/places/import/<string:job_id>": "as an import of volunteers",
    "/office/hours/stars/<string:key>": "an application for a star: after 100 hours",
    "/office/shop/reservations/<string:key>": "something reserved: after the public notice",
    "/office/records/commendations/<string:commendation_id>": "see test_commendations.py",
    "/office/records/trainings/<string:key>": "as an honour",
    "/office/records/evaluations/<string:key>": "as an honour",
    "/office/transfers/successions/<string:key>": "an organisation that ended",
}


@dataclass(frozen=True, slots=True)
class PageUrl:
    """A page's URL and the role that opens it, or "" for an anonymous visitor."""

    rule: str
    path: str
    who: str


@cache
def rules(office: SampleOffice, service: str) -> list[dict[str, str]]:
    """Ask a service for its page routes."""
    stack = office.live_system.stack
    output = stack.run_module(service, "tests.browser.routes", SERVICE=service)
    routes: list[dict[str, str]] = json.loads(output)
    return sorted(routes, key=lambda route: route["rule"])


def pages_of(office: SampleOffice, service: str) -> Iterator[PageUrl]:
    """Return a service's pages. Raises LookupError for a URL parameter without a value."""
    for route in rules(office, service):
        rule = route["rule"]
        if _FILES.search(rule) or _REDIRECTS.search(rule) or rule in _EXCLUDED:
            continue
        if rule.startswith(tuple(_CASES)) and rule not in _PARTS:
            continue
        if rule.endswith("job_id>/undo") and rule not in _PARTS:  # one page for all imports
            continue
        if sample_awards.is_similar_page(rule):
            continue
        who = next((role for start, role in _ROLES if rule.startswith(start)), route["role"])
        who = route["role"] if route["role"] == "administrator" else who
        yield PageUrl(rule, _filled(rule, office), "" if who == "public" else who)


def renew(address: PageUrl, office: SampleOffice) -> PageUrl:
    """Return the address with a current check-in code, as a listed one may have expired."""
    return PageUrl(address.rule, _filled(address.rule, office), address.who)


def _filled(rule: str, office: SampleOffice) -> str:
    names = _PARTS.get(rule, {})

    def fill(part: re.Match[str]) -> str:
        name = names.get(part[1], part[1])
        if name == "guide_page":
            return "volunteers"
        if name == "token":
            return str(office.code(office.known["shift_id"])["url"]).rpartition("/")[2]
        if name not in office.known:
            raise LookupError(
                f"{rule}: the sample office has no {name}; see tests/browser/page_urls.py"
            )
        return office.known[name]

    return _PART.sub(fill, rule) + _QUERIES.get(rule, "").format(**office.known)


__all__ = ["SERVICES", "PageUrl", "pages_of", "rules"]
