"""A venue's office page, its public page and its printable entrance sign."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cache
from typing import Any

import segno
from flask import Response, request

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.venue_types import PRESETS
from services.registers.core.figures.store.subjects import next_shift
from services.registers.records.venues.cases.types import type_options
from services.registers.records.venues.cases.venues import (
    STANDARD,
    VENUES,
    find_same_venue,
    list_open_venues,
    position_of,
)
from services.registers.records.venues.domain import VenueListed
from services.registers.records.venues.views import USAGE_FIGURES, hide_names_in, venue_usage
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseView, DetailRow, Principal, Record
from shared.cases.dates import format_day
from shared.cases.pages import CasePages
from shared.cases.refusals import NoSuchCase
from shared.contracts.activity_fields import is_withheld
from shared.contracts.envelope import format_instant
from shared.pages import Form, Pages, show, t
from shared.pages.maps import map_url
from shared.time.dates import year_in_review
from shared.web import allow, current

_IS_ANOTHER = CaseField(
    name="is_another", zh="这是另一处阵地", en="this is another venue", kind="yes", required=False
)


class VenuePages(CasePages):
    """The office's pages, which lead with this year's use and the criteria that a venue meets."""

    context: Context
    detail_template = "venues/office_venue.html"

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        key = case["_id"]
        today = self.context.today

        @cache
        def read_usage(year: int) -> dict[str, int]:
            return venue_usage([key], period_of(year), context=self.context)[key]

        year = year_in_review(today, lambda ended: any(read_usage(ended).values()))
        usage = read_usage(year)
        last = self.context.store.lines.last_days([key]).get(key)
        figures = [
            DetailRow(
                t(f"{year}年{target.zh}", f"{target.en} in {year}".capitalize()),
                f"{usage[name]:,}",
            )
            for name, target in USAGE_FIGURES.items()
            if usage[name] or last
        ]
        if last:
            is_ahead = last > today.isoformat()
            label = (
                t("活动已安排到", "Activities scheduled until")
                if is_ahead
                else t("最近一次活动", "Last activity")
            )
            figures.append(DetailRow(label, format_day(last)))
        met = [t(zh, en.capitalize()) for name, (zh, en) in STANDARD.items() if case.get(name)]
        return {
            "timeline_title": t("活动和变动记录", "Activities and changes"),
            "figures": figures,
            "criteria_met": met,
            "is_shelter": is_withheld(case),
        }

    def create(self, values: dict[str, Any]) -> CaseView:
        """Ask before a venue is entered twice."""
        same = find_same_venue(values, current(), self.context)
        if same and _IS_ANOTHER.name not in request.form:
            raise VenueListed(field=_IS_ANOTHER.name, title=same["title"], address=same["address"])
        return super().create(values)

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        return ("leave",)

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Also offer a venue's present type if that is retired, or belongs to a former parent."""
        options = dict(type_options(current(), self.context))
        if key:
            options.setdefault(form.first["type"], form.first["type"])
        fields = [
            replace(field, options=lambda *_: [*options.items()]) if field.name == "type" else field
            for field in fields
        ]
        if _IS_ANOTHER.name in (*form.errors, *form.submitted):
            fields = [*fields, _IS_ANOTHER]
        return super().show_form(form, title, fields, key, **variables)


def _get_public(key: str, by: Principal, context: Context) -> CaseView:
    """Return a venue, of which the templates show the public fields. A shelter looks missing."""
    venue = CaseRepository(VENUES, context).get(key, by=by)
    if is_withheld(venue) or venue["status"] == "void":
        raise NoSuchCase
    hide_names_in([venue], context)
    return venue


def public_pages(context: Context) -> Pages:
    """Build the public venue list and detail routes."""
    routes = Pages("public_places", __name__, url_prefix="/places")

    @routes.get("")
    @allow("public")
    def list_venues() -> Response:
        venues = list_open_venues(context)
        hide_names_in(venues, context)
        return show(
            "venues/places.html",
            title=t("阵地", "Venues"),
            types=_type_labels(),
            venues=sorted(venues, key=lambda venue: (venue["organisation_path"], venue["title"])),
        )

    @routes.get("/<string:key>")
    @allow("public")
    def place(key: str) -> Response:
        venue = _get_public(key, SYSTEM, context)
        point = None
        if venue["point"]:
            point = dict(zip(("latitude", "longitude"), position_of(venue), strict=True))
        return show(
            "venues/place.html",
            title=venue["title"],
            venue=venue,
            types=_type_labels(),
            map_url=map_url(venue["address"], point),
            on=_upcoming_activities(venue, context),
            back=("/places", t("阵地", "Venues")),
        )

    return routes


def sign_pages(context: Context) -> Pages:
    """Build the entrance sign route. Its QR code opens the public page; it is not for check-in."""
    routes = Pages("door", __name__, url_prefix="/desk/places")

    @routes.get("/<string:key>/door")
    @allow("organiser")
    def show_entrance_sign(key: str) -> Response:
        venue = _get_public(key, current(), context)
        code = segno.make(f"{context.url}/places/{key}", error="m", micro=False)
        return show(
            "venues/entrance_sign.html",
            title=t("门口二维码", "Entrance sign"),
            venue=venue,
            code=code.svg_data_uri(scale=10),
            back=(f"/desk/places/{key}", venue["title"]),
        )

    return routes


def _type_labels() -> dict[str, str]:
    return {key: t(row.zh, row.en) for key, row in PRESETS.items()}


def _upcoming_activities(venue: Record, context: Context) -> list[dict[str, Any]]:
    """List the venue's current and upcoming activities."""
    now = context.clock()
    activities = []
    for activity in context.store.activities.upcoming_at(venue["_id"], now):
        shift = next_shift(activity, format_instant(now))
        start, end = (datetime.fromisoformat(shift[name]) for name in ("start", "end"))
        activities.append(
            {"id": activity["_id"], "title": activity["title"], "start": start, "end": end}
        )
    hide_names_in(activities, context)
    return [{**activity, "now": activity["start"] <= now} for activity in activities]
