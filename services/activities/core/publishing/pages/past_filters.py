"""The filters of the activities that have taken place: organisation, dates and nature."""

from datetime import datetime, time, timedelta
from typing import NamedTuple
from urllib.parse import urlencode

from flask import request

from services.activities.context import Context
from services.activities.core.sign_ups.store.organiser_queries import StageQuery
from shared.contracts.activity_fields import NATURES
from shared.pages import Form, t
from shared.pages.navigation import Link
from shared.pages.periods import list_table_periods, requested_days
from shared.time.period_keys import Days, key_of
from shared.web import current

_KEPT = ("q", "kind", "status", "all")
"""The list's other filters."""


class PastFilters(NamedTuple):
    """The narrowed query, the filters in use by name, and the options of their chips."""

    query: StageQuery
    chosen: dict[str, str]
    dates: Form
    organisations: list[tuple[str, str]]
    natures: list[tuple[str, str]]
    periods: list[Link]


def read_past_filters(query: StageQuery, context: Context) -> PastFilters:
    """Narrow the query by the request. Raises NotFound or OutOfScope for its organisation."""
    caller = current()
    args = request.args
    replicas = context.store.replicas
    chosen = {}
    if key := args.get("organisation_id"):
        path = replicas.known_organisation(key)["path"]
        caller.must_reach("organiser", path)
        query = query._replace(organisation_path=path)
        chosen["organisation_id"] = key
    if (nature := args.get("nature", "")) in NATURES:
        query = query._replace(nature=nature)
        chosen["nature"] = nature
    dates = Form({name: args.get(name, "") for name in ("from", "to")})
    days: Days | None = dates.result if dates.attempt(requested_days) else None
    if days:
        # The dates come back as the chosen period, and would otherwise override the next choice.
        dates = Form()
        since = datetime.combine(days.first, time(), context.zone)
        until = datetime.combine(days.last + timedelta(days=1), time(), context.zone)
        query = query._replace(since=since, until=until)
        chosen["period"] = key_of(*days)
    return PastFilters(
        query=query,
        chosen=chosen,
        dates=dates,
        organisations=replicas.choices(caller.paths("organiser")),
        natures=[(key, t(*words)) for key, words in NATURES.items()],
        periods=_list_period_links(chosen, context),
    )


def _list_period_links(chosen: dict[str, str], context: Context) -> list[Link]:
    kept = {name: request.args[name] for name in _KEPT if request.args.get(name)} | chosen
    chosen_key = chosen.get("period", "")
    periods = [("", t("全部日期", "All dates")), *list_table_periods(context.today, chosen_key)]
    return [
        Link(f"{request.path}?{urlencode(kept | {'period': key})}", label, key == chosen_key)
        for key, label in periods
    ]
