"""Contribute each unit's hours and coordinators to the table by organisation on Totals.

The activities service adds the unconfirmed shifts; see shared/office/outstanding/units.py.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.hours.context import Context
from services.hours.reporting.outstanding.operations import (
    find_office_above,
    find_recipients,
    reminder_id,
)
from services.hours.reporting.outstanding.pages import REMINDER_URL
from services.hours.reporting.outstanding.views import build_reader
from services.hours.reporting.person_totals.domain.periods import (
    checked_period,
    is_month,
    period_key,
)
from services.hours.reporting.person_totals.domain.table import tenths_of_hours
from services.hours.reporting.person_totals.pages.filters import UNITS
from services.hours.reporting.person_totals.schemas import TableChoices
from services.hours.reporting.person_totals.views import labels
from services.hours.reporting.person_totals.views.choice import TableChoice, choose_table
from services.hours.reporting.person_totals.views.units import (
    UnitSums,
    UnitTotals,
    read_unit_totals,
)
from shared.office.hours_table_links import TOTALS_URL
from shared.office.invitation_links import invite_coordinator_url
from shared.office.outstanding.schemas import OutstandingArgs
from shared.office.outstanding.units import FollowUp, TotalLine, UnitFigures, UnitLine
from shared.office.overview.pages import HREF as OVERVIEW_URL
from shared.pages import Pages
from shared.pages.form_data import form_to_json
from shared.pages.gathering import contribute
from shared.pages.return_urls import quote_local_url
from shared.replicas.records import OrganisationReplica
from shared.web import allow, current


class _Args(OutstandingArgs, TableChoices):
    """The organisation, the period and the scope."""


class _Contact(NamedTuple):
    """The way to chase a unit, and the names of its coordinators."""

    follow_up: FollowUp = ""
    names: Sequence[str] = ()


def pages(context: Context) -> Pages:
    routes = Pages("unit_totals", __name__)

    @routes.get("/hours/parts/units")
    @allow("coordinator")
    def contribute_units() -> Response:
        by = current()
        args = _Args().load(form_to_json(_Args(), request.args))
        days = checked_period(args["first"], args["last"])
        key = args["organisation_id"]
        choice = choose_table(key, days, args["scope"], by=by, context=context, is_by_unit=True)
        return contribute(_build_figures(choice, args["scope"], context))

    return routes


def _build_figures(choice: TableChoice, chosen_scope: str | None, context: Context) -> UnitFigures:
    by = current()
    days = choice.days
    root_id = choice.organisation["_id"]
    filters = {"period": period_key(days)} | ({"scope": chosen_scope} if chosen_scope else {})

    def totals_url(organisation_id: str) -> str:
        query = {"organisation_id": organisation_id, "view": UNITS, **filters}
        return f"{TOTALS_URL}?{urlencode(query)}"

    totals = read_unit_totals(choice, by=by, context=context)
    units = context.store.replicas.organisations(totals.units)
    below = {key: unit for key, unit in units.items() if key != root_id}
    contacts = _find_contacts(below.values(), context) if days.first <= context.today else {}
    lines = []
    for key in sorted(units, key=lambda key: (-totals.units[key].minutes, units[key]["name"])):
        unit = units[key]
        sums = totals.units[key]
        contact = contacts.get(key, _Contact())
        line = UnitLine(
            organisation_id=key,
            name=unit["name"] if key in below else labels.name_own_share(unit["name"]),
            href=totals_url(key)
            if key in below and by.reaches("coordinator", unit["path"])
            else "",
            overview_url=f"{OVERVIEW_URL}?organisation_id={key}&period={period_key(days)}",
            is_listed=any(sums) or (key in below and unit["status"] == "active"),
            coordinators=[*contact.names],
            follow_up=contact.follow_up,
            invitation_url=invite_coordinator_url(key, unit["path"], by),
            **_format_sums(sums),
        )
        lines.append(line)
    return UnitFigures(
        lines=lines,
        total=_format_sums(totals.whole),
        hours_heading=labels.hours_heading(days),
        is_month=is_month(days),
        has_ended=days.last < context.today,
        notes=[*_list_notes(totals)],
        batches=build_reader(context).read(root_id, days.first, days.last, by),
        reminder_url=f"{REMINDER_URL}?then={quote_local_url(totals_url(root_id))}",
        reminder_fields={"from": str(days.first), "to": str(days.last)},
    )


def _format_sums(sums: UnitSums) -> TotalLine:
    change = ""
    if sums.minutes_before is not None:
        # The difference of the rounded hours, which is what a reader of both months would get.
        tenths = tenths_of_hours(sums.minutes) - tenths_of_hours(sums.minutes_before)
        change = f"{tenths / 10:+,.1f}".replace("-", "\N{MINUS SIGN}") if tenths else "0.0"
    return TotalLine(people=sums.people, hours=labels.format_hours(sums.minutes), change=change)


def _list_notes(totals: UnitTotals) -> Iterator[str]:
    units = totals.units.values()
    if sum(tenths_of_hours(unit.minutes) for unit in units) != tenths_of_hours(
        totals.whole.minutes
    ):
        yield labels.explain_rounding()
    if sum(unit.people for unit in units) > totals.whole.people:
        yield labels.explain_people_total()
    if totals.held_minutes:
        yield labels.describe_held(totals.held_minutes)


def _find_contacts(below: Iterable[OrganisationReplica], context: Context) -> dict[str, _Contact]:
    """Return the contact of each of these units that the caller may remind, by its id."""
    by = current()
    units = [
        row for row in below if row["status"] == "active" and find_office_above(row["path"], by)
    ]
    recipients = find_recipients(units, by, context)
    people = context.store.replicas.people({key for ids in recipients.values() for key in ids})
    todays_ids = {key: reminder_id(key, context.today) for key in recipients}
    sent_ids = context.store.pending_tasks.sent_reminder_ids([*todays_ids.values()])
    contacts = {}
    for key in (unit["_id"] for unit in units):
        if key not in recipients:
            contacts[key] = _Contact("no_account")
        elif recipients[key]:  # otherwise the caller is its only coordinator
            names = sorted(people[volunteer_id]["name"] for volunteer_id in recipients[key])
            contacts[key] = _Contact("reminded" if todays_ids[key] in sent_ids else "remind", names)
    return contacts
