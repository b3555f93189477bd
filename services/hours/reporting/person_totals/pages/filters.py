"""Read the filters of the table of hours by person from the URL, and build URLs that keep them.

An example is ``?period=2026-Q4&scope=members&group_by=team``. ``by_unit`` asks for a table for each
organisation directly below. ``return_id`` names the return (报送) to which the user wants to attach
the table. On Totals, ``view`` chooses between the organisations and the people.
"""

from dataclasses import dataclass
from urllib.parse import urlencode

from flask import request
from marshmallow import fields, validate

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.person_totals.domain.periods import (
    is_month,
    period_key,
)
from services.hours.reporting.person_totals.domain.table import Grouping, TableTooLong
from services.hours.reporting.person_totals.schemas import TableChoices
from services.hours.reporting.person_totals.views.choice import (
    TableChoice,
    TableDeferred,
    choose_table,
)
from services.hours.reporting.person_totals.views.tables import Tables, read_tables
from shared.pages import Form, now, t, zone
from shared.pages.form_data import load_query
from shared.pages.navigation import Link
from shared.pages.periods import list_table_periods, requested_days
from shared.time.dates import add_months
from shared.time.period_keys import EARLIEST
from shared.web import current
from shared.web.problems import language
from shared.web.schemas import Id, QueryNumber

Options = list[tuple[str, str]]
UNITS = "units"
PEOPLE = "people"


class _Args(TableChoices):
    organisation_id = Id(load_default=None)
    return_id = Id(load_default=None)
    by_unit = fields.Boolean(load_default=False)
    view = fields.String(load_default=None, validate=validate.OneOf((UNITS, PEOPLE)))
    page = QueryNumber(load_default=1, min=1, max=100_000)


@dataclass(frozen=True, slots=True)
class Filters:
    """The chosen filters and their tables, which are None after a form error or an obstacle.

    ``obstacle`` is the message for a table that is too long, or "". ``query`` has the parameters
    that links keep. ``Options`` are (value, label) pairs for a drop-down list.
    ``deferred_period`` is the month of a large table that is offered instead of shown, or "".
    ``view`` is "" unless the organisation has towns. The view of the units reads its own tables.
    """

    form: Form
    choice: TableChoice | None
    tables: Tables | None
    view: str
    obstacle: str
    deferred_period: str
    grouping: Grouping | None
    by_unit: bool
    page: int
    return_id: str
    query: dict[str, str]
    organisations: Options
    periods: Options

    def url(self, path: str, **changes: object) -> str:
        query = {name: value for name, value in (self.query | changes).items() if value}
        return f"{path}?{urlencode(query)}"

    def period_links(self, path: str, keep: dict[str, object]) -> list[Link]:
        """Return the period picker's links, which keep the other filters and ``keep``."""
        chosen = self.form.value("period")
        return [
            Link(self.url(path, **keep, period=key), label, key == chosen)
            for key, label in self.periods
        ]

    @property
    def shows_units(self) -> bool:
        return self.view == UNITS and self.choice is not None

    def view_links(self, path: str) -> list[Link]:
        """Return the chips that switch between the organisations and the people."""
        if not self.view:
            return []
        period = self.form.value("period")
        labels = {UNITS: t("按单位", "By organisation"), PEOPLE: t("按个人", "By person")}
        return [
            Link(
                self.url(path, view=key, period=period),
                label,
                bool(self.choice) and key == self.view,
            )
            for key, label in labels.items()
        ]

    def month_url(self, path: str, keep: dict[str, object], step: int) -> str:
        """Return the address of an adjacent month, or "" if there is none to show."""
        if not (self.choice and is_month(self.choice.days)):
            return ""
        first = add_months(self.choice.days.first, step)
        is_shown = EARLIEST <= first <= now().astimezone(zone()).date()
        return self.url(path, **keep, period=f"{first:%Y-%m}") if is_shown else ""

    @property
    def scopes(self) -> Options:
        """The choices of whose hours count. The top organisation has none.

        Until the user chooses, the scope in use has the value "". Switching to another organisation
        then applies that one's default.
        """
        if not (self.choice and self.choice.organisation.get("parent_id")):
            return []
        labels = {
            "hosted": t("本单位组织的服务", "Organised here"),
            "members": t("本单位志愿者的全部服务", "Our volunteers, anywhere"),
        }
        if self.query["scope"]:
            return [*labels.items()]
        return [("" if key == self.choice.scope else key, text) for key, text in labels.items()]

    @property
    def groupings(self) -> Options:
        """The groupings that have something to group by."""
        if self.shows_units:
            return []
        options = []
        if self.tables and self.tables.tree.has_villages:
            options.append(("village", t("按村小计", "By village")))
        has_teams = self.tables and any(row.teams for row in self.tables.whole.rows)
        if has_teams or self.grouping == "team":
            options.append(("team", t("按服务队小计", "By team")))
        return options


def load_filters(
    context: OfficeContext,
    role: str = "coordinator",
    *,
    is_strict: bool = False,
    is_totals: bool = False,
) -> Filters:
    """Read the filters, and load the tables that they select.

    An invalid period becomes a form error, and a table that is too long a message in ``obstacle``.
    With ``is_strict``, both are raised instead. The organisations to choose from are those where
    the user has ``role``. With ``is_totals``, an organisation that has towns can be shown by unit,
    and a large table is read only for a chosen period.
    """
    by = current()
    args = load_query(_Args())
    organisations, key = context.select_organisation(by, role, args["organisation_id"])
    form = Form({name: request.args.get(name, "") for name in ("from", "to")})
    view = _choose_view(key, args["view"], context) if is_totals else ""
    days = None
    choice = None
    obstacle = ""
    deferred_period = ""
    if is_strict or form.attempt(_read_period):
        # The dates are valid, so empty their fields. They come back as the chosen ``period``, and
        # would otherwise override the next choice from that list.
        form = Form()
        days = _read_period()
        try:
            choice = choose_table(
                key,
                days,
                args["scope"],
                by=by,
                context=context,
                may_defer=is_totals,
                is_by_unit=view == UNITS,
            )
            days = choice.days
        except TableDeferred as deferred:
            deferred_period = period_key(deferred.days)
        except TableTooLong as refusal:
            if is_strict:
                raise
            obstacle = refusal.text(language())
    tables = read_tables(choice, by=by, context=context) if choice and view != UNITS else None
    query = {
        "organisation_id": key,
        "view": view,
        "period": period_key(days) if days else "",
        "scope": args["scope"] or "",
        "group_by": args["group_by"] or "",
    }
    # ``first`` holds the form's initial values.
    form.first |= query
    if deferred_period:
        form.first["period"] = deferred_period
    return Filters(
        form=form,
        choice=choice,
        tables=tables,
        view=view,
        obstacle=obstacle,
        deferred_period=deferred_period,
        grouping=args["group_by"],
        by_unit=args["by_unit"],
        page=args["page"],
        return_id=args["return_id"] or "",
        query=query,
        organisations=organisations,
        periods=list_table_periods(context.today, query["period"]),
    )


def _choose_view(organisation_id: str, requested: str | None, context: OfficeContext) -> str:
    """Return the view of an organisation that has towns, which opens on them, or else ""."""
    path = context.store.replicas.known_organisation(organisation_id)["path"]
    if not context.store.person_totals.has_towns(path):
        return ""
    # A link that names only a period, such as that of a figure on Today, leads to its people.
    return requested or (PEOPLE if request.args.get("period") else UNITS)


def _read_period() -> DateRange | None:
    days = requested_days()
    return DateRange(*days) if days else None
