"""Pages for a committee's roster, its contact villages, a change of term and printed tables."""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from flask import Response, request
from marshmallow import ValidationError

from services.registers.context import Context
from services.registers.core.documents.pages import BackLink, find_blank_columns, table_response
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.replicas.views import resolve_organisation
from services.registers.records.committee import domain
from services.registers.records.committee.cases import records, rosters
from services.registers.records.committee.cases.fields import TERM_FIELDS
from services.registers.records.committee.cases.handover import hand_over
from services.registers.records.committee.cases.importing import CommitteeImporter
from services.registers.records.committee.cases.records import (
    MEMBERS_URL,
    ROSTER_URL,
    TERMS,
    TERMS_URL,
)
from services.registers.records.committee.pages import papers
from services.registers.records.committee.pages.contacts import contacts_page
from services.registers.records.committee.pages.records import (
    DutyPages,
    MemberPages,
    TermPages,
    office_state,
    roster_url,
    selected_year,
)
from services.registers.records.committee.schemas import HANDOVER, CommitteeRosterArgs
from services.registers.records.committee.views import village_names
from shared.cases import CaseRepository, CaseView, Record
from shared.cases.forms import CaseForms
from shared.cases.schemas import input_schema
from shared.imports.replicated_pages import import_pages
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form, Pages, Undo, done, show, t
from shared.pages.form_data import load_query
from shared.parsing.cells import read_pasted, strip_list_marker
from shared.refusal import Invalid
from shared.web import allow, current

_NEW_TERM = input_schema("next_term", TERM_FIELDS, for_form=True)


class LineUnreadable(Invalid):
    zh = "“{text}”无法识别。请每行一人，依次写姓名、职务、工作单位；多个职务用顿号分开。"
    en = "“{text}” was not understood. Give one person a line: name, post/post, workplace."


class RosterRow(NamedTuple):
    name: str
    href: str
    seat: str
    workplace: str
    villages: str
    duties: int
    state: str
    tone: str
    changes: str
    is_listed_twice: bool
    """Whether another entry in office has the same profile, as after a merge."""


def blueprints(context: Context) -> list[Pages]:
    routes = Pages("committee", __name__, url_prefix="/desk")

    @routes.get("/committee")
    @allow("coordinator")
    def show_roster() -> Response:
        return _roster_page(context)

    @routes.get("/committee/villages")
    @allow("coordinator")
    def show_villages() -> Response:
        return _villages_page(context)

    @routes.route("/committee-terms/<string:key>/handover", methods=["GET", "POST"])
    @allow("coordinator")
    def change_term(key: str) -> Response:
        return _handover_page(key, context)

    @routes.get("/committee-terms/<string:key>/roster")
    @allow("coordinator")
    def print_roster(key: str) -> Response:
        term = CaseRepository(TERMS, context).get(key, by=current())
        table = papers.roster_table(term, rosters.list_members(key, current(), context), context)
        back = BackLink(roster_url(term), t("名册", "Roster"))
        return table_response(
            table,
            f"committee-term-{term['ordinal']}",
            back,
            blank_columns=find_blank_columns(table),
        )

    @routes.get("/committee-members/<string:key>/record")
    @allow("coordinator")
    def print_yearly_record(key: str) -> Response:
        member = CaseRepository(records.MEMBERS, context).get(key, by=current())
        record = rosters.yearly_record(key, selected_year(member, context), current(), context)
        back = BackLink(f"{MEMBERS_URL}/{key}", member["title"])
        year = record.year
        return table_response(
            papers.yearly_table(record, context),
            f"duties-{year}",
            back,
            empty_title=t(f"{year}年还没有履职记录", f"No duties recorded in {year}"),
            entry_url=f"{records.DUTIES_URL}/new?member_id={key}",
        )

    @routes.route("/committee-members/<string:key>/volunteers", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_volunteers(key: str) -> Response:
        return contacts_page(key, context)

    title = Bilingual("导入执委和代表", "Import members and delegates")
    return [
        routes,
        TermPages(TERMS, context, TERMS_URL).blueprint(),
        MemberPages(records.MEMBERS, context, MEMBERS_URL).blueprint(),
        DutyPages(records.DUTIES, context, records.DUTIES_URL).blueprint(),
        import_pages(CommitteeImporter, f"{ROSTER_URL}/import", title, context),
    ]


def _choose_term(
    terms: Sequence[CaseView], day: str | None, term_id: str | None
) -> CaseView | None:
    """Return the term in office on ``day``. Without a day, return the named or the latest term."""
    if day:
        return rosters.term_on(terms, day)
    for term in terms:
        if term["_id"] == term_id:
            return term
    return terms[0] if terms else None


def _roster_page(context: Context) -> Response:
    by = current()
    args = load_query(CommitteeRosterArgs())
    today = context.today.isoformat()
    organisation = resolve_organisation(args["organisation_id"], by, context=context)
    terms = rosters.list_terms(organisation["_id"], by, context)
    day = args["day"]
    term = _choose_term(terms, day, request.args.get("term_id"))
    members = rosters.list_members(term["_id"], by, context, day) if term else []
    # A term's roster also lists those who have left, but its counts leave them out.
    serving = members
    if term and not day:
        serving = [member for member in members if domain.is_counted_in(member, term, today)]
    ended_on = domain.ended_on(term) if term else None
    year = int((day or ended_on or today)[:4])
    filters = {"organisation_id": organisation["_id"], "term_id": term and term["_id"], "day": day}
    return show(
        "committee/roster.html",
        title=t("名册", "Committee roster"),
        filters=Form(filters),
        organisation=organisation,
        organisations=context.store.replicas.choices(by.paths("coordinator")),
        terms=[(row["_id"], t(*domain.term_label(row["ordinal"]))) for row in terms],
        term=term,
        term_name=term and papers.term_title(term, context),
        last_day=term and (ended_on or term["ends"]),
        has_current_term=any(row["status"] == "open" for row in terms),
        chosen_day=day,
        year=year,
        member_count=sum(bool(member["post"]) for member in serving),
        delegate_count=sum(member["is_delegate"] for member in serving),
        rows=_roster_rows(members, year, context),
    )


def _roster_rows(members: Sequence[CaseView], year: int, context: Context) -> list[RosterRow]:
    holders = (row["holder_id"] for row in members)
    villages = village_names(members, context)
    duties = rosters.list_duties("holder_id", holders, period_of(year), current(), context)
    by_holder = defaultdict(list)
    for duty in duties:
        by_holder[duty["holder_id"]].append(duty)
    # Map each serving member to her volunteer profile after any merge, to find double entries.
    linked = {row["_id"]: row["volunteer_id"] for row in members if not row["until"]}
    people = context.store.replicas.people(filter(None, linked.values()))
    profiles = {
        key: people[link].get("merged_into") or link
        for key, link in linked.items()
        if link in people
    }
    seats = Counter(profiles.values())
    return [
        RosterRow(
            member["title"],
            f"{MEMBERS_URL}/{member['_id']}",
            t(*domain.seat_label(member)),
            member["workplace"],
            papers.join(villages[member["_id"]]),
            sum(domain.is_duty_of(member, duty) for duty in by_holder[member["holder_id"]]),
            *office_state(member, context.today.isoformat()),
            changes=papers.describe_changes(member),
            is_listed_twice=seats[profiles.get(member["_id"])] > 1,
        )
        for member in members
    ]


def _villages_page(context: Context) -> Response:
    by = current()
    args = load_query(CommitteeRosterArgs())
    organisation = resolve_organisation(args["organisation_id"], by, context=context)
    villages = rosters.list_coverage(organisation, by, context)
    uncovered = [village for village in villages if not village.is_covered]
    only_uncovered = bool(request.args.get("uncovered"))
    return show(
        "committee/villages.html",
        title=t("联系村（社区）", "Contact villages"),
        filters=Form({"organisation_id": organisation["_id"]}),
        organisations=context.store.replicas.choices(by.paths("coordinator")),
        villages=uncovered if only_uncovered else villages,
        total=len(villages),
        uncovered=len(uncovered),
        only_uncovered=only_uncovered,
        seat_of=lambda contact: t(*domain.seat_label(contact._asdict())),
    )


def _handover_page(key: str, context: Context) -> Response:
    by = current()
    term = CaseRepository(TERMS, context).get(key, by=by)
    members = [row for row in rosters.list_members(key, by, context) if not row["until"]]
    # The form's value for a seat is its Chinese label in both languages; ``parse_seat`` reads it.
    seats = {row["_id"]: domain.seat_label(row)[0] for row in members}
    form = Form({"ordinal": term["ordinal"] + 1, "seat": seats})
    if not form.sent and term["status"] != "open":
        return done(roster_url(term), "该届已结束。", "This term has already ended.")
    if form.sent and form.attempt(
        lambda: hand_over(key, _read_handover(form), by=by, context=context)
    ):
        undo = Undo(f"{TERMS_URL}/{key}/reopen")
        return done(
            roster_url(form.result),
            "换届完成，新一届名册已建立。",
            "The new term has begun, and its roster is ready.",
            undo=undo,
        )
    choices = [
        domain.seat_label(domain.Seat(post, is_delegate)._asdict())
        for post in (*domain.POSTS, None)
        for is_delegate in (False, True)
        if post or is_delegate
    ]
    return show(
        "committee/handover.html",
        title=t("换届", "Change of term"),
        status=form.status,
        back=(roster_url(term), t("名册", "Roster")),
        term_name=papers.term_title(term, context),
        form=form,
        controls=CaseForms(TERMS, context, by).controls(TERM_FIELDS),
        members=members,
        seats=[(zh, t(zh, en)) for zh, en in choices],
    )


def _read_handover(form: Form) -> Record:
    body = form.load(_NEW_TERM)
    body["continuing"] = [
        {"member_id": key, **domain.parse_seat(form.value(f"seat.{key}"), "")._asdict()}
        for key in form.list("continuing")
    ]
    body["newcomers"] = [_read_newcomer(row.cells) for row in read_pasted(form.value("newcomers"))]
    try:
        values: Record = HANDOVER.load(body)
    except ValidationError:  # the other inputs have been checked, or are chosen from lists
        raise LineUnreadable(field="newcomers", text=form.value("newcomers")[:40]) from None
    return values


def _read_newcomer(cells: Sequence[str]) -> JsonDict:
    """Read a row from Excel, or a line whose name, post and workplace end at commas or spaces.

    An example is "王芳，副主席、代表，东村小学". The workplace is optional.
    """
    line = strip_list_marker("\t".join(cells).strip())
    # Split at tabs if there are any, or else at commas, and only otherwise at spaces.
    separator = next(filter(lambda mark: re.search(mark, line), ("\t", "[,，]")), r"\s+")
    parts = [part.strip() for part in re.split(separator, line, maxsplit=2)]
    if len(parts) < 2 or "\t" in parts[-1]:
        raise LineUnreadable(field="newcomers", text=line[:40])
    name, post, workplace = [*parts, ""][:3]
    if domain.is_post(re.split(separator, workplace)[0]):  # a second post, after the wrong mark
        raise LineUnreadable(field="newcomers", text=line[:40])
    return {"name": name, "workplace": workplace, **domain.parse_seat(post, "newcomers")._asdict()}
