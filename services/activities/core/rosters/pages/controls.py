"""Build the controls above the roster: the filters' options, the chips and the tabs' links."""

from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from flask import request

from services.activities.core.programme.views import describe_start
from services.activities.core.rosters.pages.filters import (
    BASE_PATH,
    Filters,
    build_roster_url,
    get_scope,
)
from services.activities.core.rosters.pages.selections import PRESENCES, list_presets
from services.activities.core.rosters.views import (
    Choices,
)
from services.activities.core.sign_ups.domain.roster_rows import STATUS_GROUP_LABELS
from shared.option_labels import tree_options
from shared.pages import Bilingual, Form, t
from shared.pages.navigation import Link
from shared.pages.periods import list_periods
from shared.pages.words import day, when

Options = list[tuple[str, str]]
SORTS = {
    "name": Bilingual("按姓名", "By name"),
    "start": Bilingual("按场次时间升序", "By shift, earliest first"),
    "-start": Bilingual("按场次时间降序", "By shift, latest first"),
    "status": Bilingual("按状态", "By status"),
    "check_in": Bilingual("按签到时间升序", "By check-in, earliest first"),
    "-check_in": Bilingual("按签到时间降序", "By check-in, latest first"),
}


class Chips(NamedTuple):
    """The small buttons above the roster, each of which sets or removes one filter."""

    periods: list[Link]
    presets: list[Link]
    removable: list[Link]  # the filters in use that have no chip of their own
    has_hidden_error: bool  # a filter in the folded part of the form is invalid


def build_chips(
    filters: Filters, form: Form, options: dict[str, Options], person_name: str, today: date
) -> Chips:
    periods = list_periods(
        today,
        filters.get("from", ""),
        filters.get("to", ""),
        lambda first, last: build_roster_url(filters | {"from": first, "to": last}),
    )
    scope = get_scope(filters)
    presets = [
        Link(
            build_roster_url(scope | {"preset": name}),
            str(preset.label),
            filters == scope | preset.filters,
        )
        for name, preset in list_presets(today).items()
    ]
    removable = []
    labels = {
        "activity_id": dict(options["activities"]).get(filters.get("activity_id", "")),
        "shift_id": dict(options["shifts"]).get(filters.get("shift_id", "")),
        "presence": dict(options["presences"]).get(filters.get("presence", "")),
        "volunteer_id": person_name,
        "phone_tail": t("电话尾号 ", "Phone ending in ") + filters.get("phone_tail", ""),
    }
    for name, text in labels.items():
        if name in filters and text:
            # Removing the activity also removes its shift.
            dependent = {"shift_id": ""} if name == "activity_id" else {}
            removable.append(Link(build_roster_url(filters | dependent | {name: ""}), text))
    hidden_fields = {*labels, "sort"}
    return Chips(periods, presets, removable, bool(form.errors.keys() & hidden_fields))


def schedule_queries(filters: Filters, form: Form) -> dict[str, str]:
    """Return the query strings with which the schedule's tabs keep the date and the filters."""
    params = get_scope(filters)
    if "from" in request.args and "from" in filters:  # chosen by the user, not the default week
        params["date"] = filters["from"]
    schedule = urlencode(params) if form.status == 200 else ""
    tabs = dict.fromkeys((f"/office/schedule{end}" for end in ("", "/day", "/month")), schedule)
    return tabs | {BASE_PATH: urlencode(filters, doseq=True)}


def filter_options(choices: Choices, filters: Filters) -> dict[str, Options]:
    """Return (value, label) options for each filter, indenting organisations by depth.

    A chosen id that is not on offer is added, so that changing one chip keeps the other filters.
    """
    options = {
        "organisations": tree_options(choices.organisations),
        "teams": list(choices.teams),
        "activities": [
            (activity["_id"], f"{activity['title']} · {describe_start(activity, day)}")
            for activity in choices.activities
        ],
        "shifts": [(shift["shift_id"], when(shift["start"])) for shift in choices.shifts],
        "presences": [(value, str(text)) for value, text in PRESENCES.items()],
        "statuses": [(value, t(*texts)) for value, texts in STATUS_GROUP_LABELS.items()],
        "sorts": [(value, str(text)) for value, text in SORTS.items()],
    }
    for key, name, label in (
        ("organisations", "organisation_id", t("所选组织", "Chosen organisation")),
        ("teams", "team_id", t("所选服务队", "Chosen team")),
        ("activities", "activity_id", t("所选活动", "Chosen activity")),
        ("shifts", "shift_id", t("所选场次", "Chosen shift")),
    ):
        if name in filters and filters[name] not in dict(options[key]):
            options[key].append((filters[name], label))
    return options
