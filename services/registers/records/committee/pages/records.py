"""The generated pages of terms, members and duties, with their choices and links.

A member's status stays "open" when the term ends: only ``until`` shows that she is out of office.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from flask import Response, request

from services.registers.context import Context
from services.registers.records.committee import domain
from services.registers.records.committee.cases.contacts import list_contacts
from services.registers.records.committee.cases.records import (
    DUTIES_URL,
    MEMBERS,
    MEMBERS_URL,
    ROSTER_URL,
    TERMS,
)
from services.registers.records.committee.cases.rosters import (
    has_earlier_roster,
    list_members,
    yearly_record,
)
from services.registers.records.committee.pages import papers
from services.registers.records.committee.schemas import CommitteeYearArgs
from services.registers.records.committee.views import village_names, villages_to_cover
from shared.cases import (
    CaseField,
    CaseRepository,
    CaseView,
    DetailRow,
    PageAction,
    Record,
    TimelineEvent,
)
from shared.cases.fields import Options
from shared.cases.names import Names
from shared.cases.pages import CasePages
from shared.cases.permissions import Permissions
from shared.documents.tables import format_number
from shared.pages import Form, done, t
from shared.pages.form_data import load_query
from shared.web import current

_MAX_NAMES = 4
_IS_ELECTED = CaseField(
    name="is_elected",
    zh="换届时当选",
    en="elected at the start of the term",
    kind="yes",
    required=False,
    hint=(
        "勾选后，本届各年都计入她。届中加入的，请填写“届中增替补”。",
        "She then counts in every year of the term. Otherwise, fill in Mid-term entry.",
    ),
)


def roster_url(term: Record) -> str:
    return f"{ROSTER_URL}?organisation_id={term['organisation_id']}&term_id={term['_id']}"


def office_state(member: Record, today: str) -> tuple[str, str]:
    """Return the label and tone of a member's badge."""
    if domain.holds_office(member, today):
        return t("在任", "In office"), "success"
    if member["status"] != "open":
        return t(*MEMBERS.states[member["status"]]), "secondary"
    return t("已离任", "Out of office"), "secondary"


def selected_year(member: Record, context: Context) -> int:
    """Return the requested year, or else the member's last one in office."""
    last = int(member["until"][:4]) if member["until"] else context.today.year
    return load_query(CommitteeYearArgs())["year"] or last


def _offer(fields: Sequence[CaseField], name: str, options: Options) -> list[CaseField]:
    """Give a field these options, or leave an optional field out if there are none."""
    return [
        replace(field, options=lambda *_: options) if field.name == name else field
        for field in fields
        if field.name != name or options or field.required
    ]


def _name_or_count(members: Sequence[Record]) -> str:
    if len(members) > _MAX_NAMES:
        return t(f"{len(members)}人", f"{len(members)} people")
    return papers.join([member["title"] for member in members])


class TermPages(CasePages):
    context: Context

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        today = self.context.today.isoformat()
        served = list_members(case["_id"], current(), self.context)
        members = [member for member in served if domain.is_counted_in(member, case, today)]
        holders = [
            *(
                (label, [row for row in members if row["post"] == post])
                for post, label in domain.POSTS.items()
            ),
            (("妇女代表", "Delegates"), [row for row in members if row["is_delegate"]]),
        ]
        lead = [DetailRow(t(*label), _name_or_count(rows)) for label, rows in holders if rows]
        return {"title": papers.term_title(case, self.context), "lead": lead}

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        roster = PageAction(t("查看名册", "View roster"), roster_url(case), is_primary=True)
        actions = [] if case["status"] == "void" else [roster]
        if (restore := TERMS.transition("reopen")) in permissions.transitions:
            label = t(restore.zh, restore.en)
            href = f"{self.case_url(case)}/reopen"
            actions.append(PageAction(label, href, is_destructive=True, post={}))
        return actions

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Name the term, which has no title of its own."""
        if key:
            term = self.cases.get(key, by=current())
            title += t("：", ": ") + t(*domain.term_label(term["ordinal"]))
        return super().show_form(form, title, fields, key, **variables)

    def prompted_transitions(self, case: CaseView) -> Collection[str]:
        """Leave "reopen" to ``detail_actions``, which asks first: it voids the next term."""
        return ("reopen",)

    def after_write(self, case: CaseView) -> Response:
        return done(roster_url(case), "已保存。", "Term saved.")


class MemberPages(CasePages):
    context: Context
    detail_template = "committee/member.html"
    list_template = "committee/members.html"

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        context = self.context
        today = self.context.today
        record = yearly_record(case["_id"], selected_year(case, context), current(), context)
        term = CaseRepository(TERMS, context).get(case["term_id"], by=current())
        state, tone = office_state(case, today.isoformat())
        names = papers.join([row["name"] for row in list_contacts(case, context).items])
        rows = (
            DetailRow(t("届次", "Term"), papers.term_title(term, context), roster_url(term)),
            DetailRow(
                t("联系村（社区）", "Contact villages"),
                papers.join(village_names([case], context)[case["_id"]]),
            ),
            DetailRow(
                t("联系志愿者", "Contact volunteers"),
                (names or t("添加", "Add")) if domain.can_keep_in_touch(case) else "",
                f"{self.case_url(case)}/volunteers",
            ),
            DetailRow(t("届中变动", "Mid-term changes"), papers.describe_changes(case)),
        )
        years = range(int((case["until"] or today.isoformat())[:4]), int(case["since"][:4]) - 1, -1)
        return {
            "seat": t(*domain.seat_label(case)),
            "state": state,
            "tone": tone,
            "back": (roster_url(term), t("名册", "Roster")),
            "extra_rows": [row for row in rows if row.text],
            "year": record.year,
            "timeline_title": t("经过", "History"),
            "years": years,
            "figures": [
                *(
                    (t(*label), count)
                    for kind, label in domain.DUTY_KINDS.items()
                    if (count := record.counts[kind])
                ),
                *(
                    [(t("志愿服务（小时）", "Hours volunteered"), format_number(record.hours))]
                    if record.hours
                    else []
                ),
            ],
        }

    def timeline_events(self, case: CaseView) -> Sequence[TimelineEvent]:
        """List the duties of the selected year."""
        year = selected_year(case, self.context)
        return [
            TimelineEvent(
                date.fromisoformat(duty["day"]),
                t(*domain.DUTY_KINDS[duty["kind"]]),
                duty["text"],
                href=f"{DUTIES_URL}/{duty['_id']}",
            )
            for duty in reversed(yearly_record(case["_id"], year, current(), self.context).duties)
        ]

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        href = f"{DUTIES_URL}/new?member_id={case['_id']}"
        record = PageAction(t("记录履职", "Record a duty"), href, "plus-lg", is_primary=True)
        return [] if case["status"] == "void" else [record]

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        """Name the transitions that are never the page's primary action."""
        return ("leave", "erase")

    def create(self, values: dict[str, Any]) -> CaseView:
        """Ask when an addition to an existing roster took office. Raises JoiningUnclear."""
        is_stated = values.get("entry") or _IS_ELECTED.name in request.form
        if not is_stated and has_earlier_roster(values["term_id"], current(), self.context):
            raise domain.JoiningUnclear(field="entry")
        return super().create(values)

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        # Only the forms for adding and editing have this field. Those of transitions do not.
        if any(field.name == "village_ids" for field in fields):
            member: Record = self.cases.get(key, by=current()) if key else {"village_ids": []}
            term_id = member.get("term_id") or request.values.get("term_id")
            where = {"_id": term_id} if term_id else {"status": "open"}
            terms = list(CaseRepository(TERMS, self.context).iterate(where, by=current()))
            offices = self.context.store.replicas.organisations(
                [term["organisation_id"] for term in terms]
            )
            options = [
                (
                    term["_id"],
                    f"{offices[term['organisation_id']]['name']} · "
                    + t(*domain.term_label(term["ordinal"])),
                )
                for term in terms
            ]
            # The villages depend on the term, so they are offered only once that is known.
            villages = self._village_options(terms[0], member) if len(terms) == 1 else []
            fields = _offer(_offer(fields, "term_id", options), "village_ids", villages)
            if not key:  # only an edit changes a post, so the question takes that date's place
                position = [field.name for field in fields].index("post_since")
                is_asked = has_earlier_roster(term_id, current(), self.context)
                fields[position : position + 1] = [_IS_ELECTED] if is_asked else []
        return super().show_form(form, title, fields, key, **variables)

    def _village_options(self, term: Record, member: Record) -> Options:
        """Offer the villages below, plus the member's own even if merged, closed or moved."""
        replicas = self.context.store.replicas
        office = replicas.known_organisation(term["organisation_id"])
        villages = {row["_id"]: row for row in villages_to_cover(office, self.context)}
        villages.pop(office["_id"], None)
        villages |= replicas.organisations(member["village_ids"])
        towns = replicas.organisations({row["parent_id"] or "" for row in villages.values()})
        towns = {key: row for key, row in towns.items() if key != office["_id"]}
        return [
            (key, f"{towns.get(row['parent_id'] or '', {}).get('name', '')} {row['name']}".strip())
            for key, row in villages.items()
        ]


class DutyPages(CasePages):
    def initial_values(self) -> dict[str, Any]:
        return super().initial_values() | {"day": self.context.today.isoformat()}

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        member = CaseRepository(MEMBERS, self.context).get(case["member_id"], by=current())
        return {"title": member["title"] + t("的履职记录", ": duty")}

    def after_write(self, case: CaseView) -> Response:
        url = f"{MEMBERS_URL}/{case['member_id']}?year={case['day'][:4]}"
        return done(self.case_url(case) if case["status"] == "void" else url, "已保存。", "Saved.")

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        if not key:
            chosen = request.args.get("member_id")
            where = {"_id": chosen} if chosen else {"status": "open", "until": None}
            repository = CaseRepository(MEMBERS, self.context)
            members = list(repository.iterate(where, by=current()))
            names = Names(MEMBERS, members, self.context)
            options = [
                (row["_id"], f"{row['title']} · {names.organisation(row['organisation_id'])}")
                for row in sorted(members, key=lambda row: (row["organisation_path"], row["title"]))
            ]
            fields = _offer(fields, "member_id", options)
        else:
            duty = self.cases.get(key, by=current())
            member = CaseRepository(MEMBERS, self.context).get(duty["member_id"], by=current())
            title += t("：", ": ") + member["title"]
        return super().show_form(form, title, fields, key, **variables)
