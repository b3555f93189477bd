"""Find cases through their policies: by number, and ordinary records also by title.

Searches fetch one hit over the limit, to show whether there are more.
"""

from collections.abc import Iterator
from itertools import islice

from services.registers.context import Context
from services.registers.core.figures.views.confidential_types import REGISTERED
from services.registers.planning.plans.domain.review import short_title
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.views.document import plan_url
from services.registers.records.awards.cases.nominations import NOMINATIONS
from services.registers.records.awards.cases.rounds import ROUNDS
from services.registers.records.committee.cases.records import MEMBERS, MEMBERS_URL
from services.registers.records.custom_registers.cases.search import find_in_registers
from services.registers.reporting.notices_and_returns.cases.types import NOTICES, RETURNS
from services.registers.reporting.notices_and_returns.domain.records import NOTICES_URL, RETURNS_URL
from services.registers.reporting.notices_and_returns.store import addressed_to, sent_by
from services.registers.reporting.notices_and_returns.views.organisations import (
    own_organisation_ids,
)
from services.registers.workspace.case_catalogue.cases import KINDS
from services.registers.workspace.search.domain import CaseNumber, parse_case_number
from shared.cases import SYSTEM, CaseRepository
from shared.cases.case_type import CaseLink
from shared.cases.context import Filter
from shared.cases.display import format_state
from shared.cases.views import CaseView
from shared.office.search import LONG_LIMIT, Group, Hit, Query, hit
from shared.pages import t
from shared.pages.example_texts import translate_lines
from shared.security.auth import Identity
from shared.storage.names import contains_any

NUMBERED = (
    *(CaseLink(entry.case_type, entry.url) for entry in REGISTERED.values()),
    CaseLink(NOMINATIONS, "/desk/nominations"),
)
_LINKS = {path: CaseLink(case_type, f"/desk/{path}") for path, case_type in KINDS.items()}
# The case types that are searched by title, by the name of their group in the results.
_TITLED = {
    "venues": (_LINKS["places"],),
    "plan_items": (_LINKS["tasks"],),
    "projects": (_LINKS["projects"], _LINKS["calls"], _LINKS["applications"]),
    "awards": (CaseLink(ROUNDS, "/desk/awards"),),
    "notices": (CaseLink(NOTICES, NOTICES_URL), CaseLink(RETURNS, RETURNS_URL)),
    "committee": (CaseLink(MEMBERS, MEMBERS_URL),),
}


def find(query: Query, user: Identity, *, context: Context) -> list[Group]:
    groups: list[Group] = []
    if query.includes("cases") and (number := parse_case_number(query.word)):
        hits = islice(_find_by_number(number, user, context), query.limit + 1)
        groups += query.group("cases", [*hits])
    where = contains_any("title", query.spellings())
    matches = {
        kind: [
            (link, case)
            for link in links
            for case in CaseRepository(link.case_type, context).find(
                {**where, **_own_only(link, user, context)}, by=user, limit=query.limit + 1
            )
        ]
        for kind, links in _TITLED.items()
        if query.includes(kind)
    }
    ids = {case["organisation_id"] for pairs in matches.values() for _, case in pairs}
    replicas = context.store.replicas
    names = {row["_id"]: row["name"] for row in replicas.outline(user.paths("organiser"))}
    names |= {key: row["name"] for key, row in replicas.organisations(ids - names.keys()).items()}
    for kind, pairs in matches.items():
        titled = [
            hit(
                case["title"],
                f"{link.url}/{case['_id']}",
                t(*link.case_type.label()) if len(_TITLED[kind]) > 1 else "",
                names.get(case["organisation_id"], ""),
                str(case.get("year") or _years_in_office(case)),
                status=format_state(link.case_type, case, context),
            )
            for link, case in pairs
        ]
        groups += query.group(kind, titled)
    if query.includes("plans"):
        groups += query.group("plans", _find_plans(query, user, context))
    if query.includes("registers"):
        groups += query.group("registers", find_in_registers(query, user, context))
    return groups


def _find_plans(query: Query, user: Identity, context: Context) -> list[Hit]:
    """Find plans by their text. A hit opens the first paragraph that has the word."""
    homes = {row["_id"]: row for row in context.store.replicas.outline(user.paths("organiser"))}
    return [
        hit(
            t(f"{span.label}年工作计划", f"Work plan {span.label}"),
            f"{plan_url(plan['organisation_id'], span)}#block-{block['id']}",
            homes[plan["organisation_id"]]["name"],
            short_title(translate_lines(block["text"])),
        )
        for plan in context.store.plans.search(homes, query.spellings(), query.limit + 1)
        # The query returns only the first matching block of each plan.
        for span, [block] in [(Span.of(plan), plan["blocks"])]
    ]


def _own_only(link: CaseLink, user: Identity, context: Context) -> Filter:
    """Leave out the copies of a notice that hundreds of organisations below have.

    Only the notices that the user or their own organisations sent are matched, and the returns
    (replies to a notice) that those organisations owe.
    """
    if link.url not in (NOTICES_URL, RETURNS_URL):
        return {}
    ids = own_organisation_ids(user, context)
    return {
        "$and": [sent_by(ids, user.volunteer_id) if link.url == NOTICES_URL else addressed_to(ids)]
    }


def _find_by_number(number: CaseNumber, user: Identity, context: Context) -> Iterator[Hit]:
    """Yield only number, type and state. A confidential case needs access to its content."""
    for link in NUMBERED:
        case_type = link.case_type
        prefix = link.case_type.number_prefix
        if prefix and number.prefix in ("", prefix) and user.has(case_type.policy.read_role):
            where = {"number": {"$in": number.candidates(prefix)}}
            cases = CaseRepository(case_type, context)
            # SYSTEM only skips types without a match. The hits are read with the user's access.
            if not cases.exists(where, by=SYSTEM):
                continue
            page = cases.page(
                by=user, where=where, limit=LONG_LIMIT, only_readable=case_type.confidential
            )
            for case in page["items"]:
                if case.has_content or not case_type.confidential:
                    href = f"{link.url}/{case['_id']}"
                    label = t(*case_type.label())
                    state = format_state(case_type, case, context)
                    yield hit(case["number"], href, label, status=state, is_exact=True)


def _years_in_office(case: CaseView) -> str:
    """Distinguish a committee member's records, of which each term has one.

    Only those records have a ``holder_id``. Any other gives "".
    """
    return f"{case['since'][:4]}–{(case['until'] or '')[:4]}" if "holder_id" in case else ""
