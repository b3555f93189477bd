"""Office page showing a rule simulation's progress and results, with the form to apply it.

A simulation is called a trial in storage and in the API.
"""

from datetime import timedelta
from typing import Any

from flask import Response

from services.hours.domain.rules.refusals import TrialTooOld
from services.hours.http.trials import ApplyBody
from services.hours.operations.rules.apply_rules import (
    MAX_TRIAL_AGE_DAYS,
    apply_rules,
    authorise_apply,
)
from services.hours.pages.office.common import OfficeContext, get_denial_message
from services.hours.pages.office.downloads import download
from services.hours.pages.office.labels import TRIALS
from services.hours.pages.office.rule_labels import RULES, format_rule_value
from services.hours.pages.office.trials import HREF
from services.hours.store.rules.trials import APPLYING, COUNTING
from services.hours.views.office.lists import with_organisations, with_people
from services.hours.views.rules.trials import (
    export_simulation_results,
    list_simulation_results,
    read_simulation,
)
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import CursorArgs

_REFRESH_SECONDS = 3


def pages(context: OfficeContext) -> Pages:
    """Build the results page, which refreshes itself while the simulation runs."""
    routes = Pages("trial_results", __name__, url_prefix=HREF)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def show_results(key: str) -> Response:
        """Show a simulation's results, and apply its rules on request."""
        by, form = current(), Form()
        trial = read_simulation(key, by=by, store=context.store)
        if form.sent and form.attempt(lambda: _apply(form, key, context)):
            message = (
                "正在应用：每一笔时长重新计算。",
                "Applying the rules. Hours are being recalculated.",
            )
            return done(f"{HREF}/{key}", *message)
        lines = list_simulation_results(key, **load_query(CursorArgs()), by=by, store=context.store)
        running = trial["state"] in (COUNTING, APPLYING)
        with_names = with_people([_with_sums(trial)], "by", "applied_by", store=context.store)
        response = show(
            "hours/office/trial.html",
            title=t("试算结果", "Simulation results"),
            form=form,
            trial=with_organisations(with_names, "organisation_id", store=context.store)[0],
            status=form.status,
            words=RULES,
            format_value=format_rule_value,
            states=TRIALS,
            working=running,
            lines=lines["items"],
            next_cursor=lines["next_cursor"],
            denial_reason=get_denial_message(lambda: _check_can_apply(trial, context)),
            back=(
                f"{HREF}?organisation_id={trial['organisation_id']}",
                t("规则试算", "Rule simulations"),
            ),
        )
        if running and not form.sent:
            response.headers["Refresh"] = str(_REFRESH_SECONDS)
        return response

    @routes.get("/<string:key>/table.<string:kind>")
    @allow("coordinator")
    def download_results(key: str, kind: str) -> Response:
        """Download the per-volunteer results as Excel or CSV."""
        kind = "csv" if kind == "csv" else "xlsx"
        data = export_simulation_results(key, kind, language(), by=current(), store=context.store)
        return download(data, f"trial.{kind}")

    return routes


def _with_sums(trial: dict[str, Any]) -> dict[str, Any]:
    """Copy the totals into ``sums``, because ``people`` is later overwritten with names."""
    sums = {name: trial[name] for name in ("people", "gained", "lost")}
    return {**trial, "sums": sums, "applied_by": (trial["applied"] or {}).get("by")}


def _apply(form: Form, key: str, context: OfficeContext) -> Any:
    reason = form.load(ApplyBody())["reason"]
    return apply_rules(key, reason, by=current(), context=context)


def _check_can_apply(trial: Any, context: OfficeContext) -> None:
    """Raise a domain error if the caller cannot apply the simulation."""
    authorise_apply(trial, current(), context.store)
    if context.clock() - trial["at"] > timedelta(days=MAX_TRIAL_AGE_DAYS):
        raise TrialTooOld(days=MAX_TRIAL_AGE_DAYS)
