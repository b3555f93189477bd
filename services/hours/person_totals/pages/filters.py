"""Read the filters of the table of hours by person from the URL, and build URLs that keep them.

An example is ``?period=2026-Q4&scope=members&group_by=team``. ``by_unit`` asks for a table for each
organisation directly below. ``return_id`` names the return (报送) to which the user wants to attach
the table.
"""

from dataclasses import dataclass
from datetime import date
from urllib.parse import urlencode

from flask import request
from marshmallow import fields

from services.hours.certificates.domain.period import DateRange
from services.hours.page_components.pages.office import OfficeContext
from services.hours.person_totals.domain.periods import parse_period, period_key
from services.hours.person_totals.domain.table import Grouping, TableTooLong
from services.hours.person_totals.schemas import TableChoices
from services.hours.person_totals.views.labels import period_label
from services.hours.person_totals.views.tables import TableDeferred, Tables, read_tables
from shared.pages import Form, t
from shared.pages.form_data import load_query
from shared.pages.navigation import Link
from shared.time.dates import add_months
from shared.web import current
from shared.web.problems import language
from shared.web.schemas import Id, QueryNumber

Options = list[tuple[str, str]]
_MONTHS_OFFERED = 15


class _Args(TableChoices):
    organisation_id = Id(load_default=None)
    return_id = Id(load_default=None)
    by_unit = fields.Boolean(load_default=False)
    page = QueryNumber(load_default=1, min=1, max=100_000)


@dataclass(frozen=True, slots=True)
class Filters:
    """The chosen filters and their tables, which are None after a form error or an obstacle.

    ``obstacle`` is the message for a table that is too long, or "". ``query`` has the parameters
    that links keep. ``Options`` are (value, label) pairs for a drop-down list.
    ``deferred_period`` is the month of a large table that is offered instead of shown, or "".
    """

    form: Form
    tables: Tables | None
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
    def scopes(self) -> Options:
        """The choices of whose hours count. The top organisation has none.

        Until the user chooses, the scope in use has the value "". Switching to another organisation
        then applies that one's default.
        """
        if not (self.tables and self.tables.tree.root.get("parent_id")):
            return []
        labels = {
            "hosted": t("本单位组织的服务", "Organised here"),
            "members": t("本单位志愿者的全部服务", "Our volunteers, anywhere"),
        }
        if self.query["scope"]:
            return [*labels.items()]
        return [("" if key == self.tables.scope else key, text) for key, text in labels.items()]

    @property
    def groupings(self) -> Options:
        """The groupings that have something to group by."""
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
    may_defer: bool = False,
) -> Filters:
    """Read the filters, and load the tables that they select.

    An invalid period becomes a form error, and a table that is too long a message in ``obstacle``.
    With ``is_strict``, both are raised instead. The organisations to choose from are those where
    the user has ``role``. With ``may_defer``, a large table is read only for a chosen period.
    """
    by = current()
    args = load_query(_Args())
    organisations, key = context.select_organisation(by, role, args["organisation_id"])
    form = Form({name: request.args.get(name, "") for name in ("from", "to")})
    days = None
    tables = None
    obstacle = ""
    deferred_period = ""
    if is_strict or form.attempt(_read_period):
        # The dates are valid, so empty their fields. They come back as the chosen ``period``, and
        # would otherwise override the next choice from that list.
        form = Form()
        days = _read_period()
        try:
            tables = read_tables(
                key, days, args["scope"], by=by, context=context, may_defer=may_defer
            )
            days = tables.days
        except TableDeferred as deferred:
            deferred_period = period_key(deferred.days)
        except TableTooLong as refusal:
            if is_strict:
                raise
            obstacle = refusal.text(language())
    query = {
        "organisation_id": key,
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
        tables=tables,
        obstacle=obstacle,
        deferred_period=deferred_period,
        grouping=args["group_by"],
        by_unit=args["by_unit"],
        page=args["page"],
        return_id=args["return_id"] or "",
        query=query,
        organisations=organisations,
        periods=_list_periods(context.today, query["period"]),
    )


def _read_period() -> DateRange | None:
    """Return the typed days or else the chosen period, if any. Raises TablePeriodInvalid."""
    days = [request.args.get(name, "").strip() for name in ("from", "to")]
    key = "_".join(days) if any(days) else request.args.get("period")
    return parse_period(key) if key else None


def _list_periods(today: date, chosen: str) -> Options:
    """List recent months, then the quarters, halves and years that have begun, latest first."""
    keys = [f"{add_months(today, -back):%Y-%m}" for back in range(_MONTHS_OFFERED)]
    for year in (today.year, today.year - 1):
        keys += [f"{year}{part}" for part in ("", "-H2", "-H1", "-Q4", "-Q3", "-Q2", "-Q1")]
    keys = [key for key in keys if parse_period(key).first <= today]
    if chosen and chosen not in keys:
        keys.insert(0, chosen)
    return [(key, period_label(parse_period(key))) for key in keys]
