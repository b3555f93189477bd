"""Office page showing a rule simulation's progress and results, with the form to apply it."""

from datetime import timedelta
from typing import Any

from flask import Response

from services.hours.domain.rules.refusals import TrialTooOld
from services.hours.http.trials import ApplyBody
from services.hours.operations.rules.apply_rules import (
    MOST_DAYS,
    apply_rules,
    must_be_hers_to_apply,
)
from services.hours.pages.office.desk import Desk, asked, refusal_of
from services.hours.pages.office.downloads import download
from services.hours.pages.office.rule_words import RULES, shown
from services.hours.pages.office.trials import HREF
from services.hours.pages.office.words import TRIALS
from services.hours.store.rules.trials import APPLYING, COUNTING
from services.hours.views.office.lists import with_people, with_units
from services.hours.views.rules.trials import lines_of, table_of, trial_of
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import CursorArgs

_SECONDS = 3


def pages(desk: Desk) -> Pages:
    """Build the results page, which refreshes itself while the simulation runs."""
    routes = Pages("trial_results", __name__, url_prefix=HREF)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def one(key: str) -> Response:
        by, form = current(), Form()
        trial = trial_of(key, by=by, store=desk.store)
        if form.sent and form.attempt(lambda: _apply(form, key, desk)):
            message = (
                "正在应用：每一笔时长重新计算。",
                "Applying the rules. Hours are being recalculated.",
            )
            return done(f"{HREF}/{key}", *message)
        lines = lines_of(key, **asked(CursorArgs()), by=by, store=desk.store)
        running = trial["state"] in (COUNTING, APPLYING)
        with_names = with_people([_with_sums(trial)], "by", "applied_by", store=desk.store)
        response = show(
            "hours/office/trial.html",
            title=t("试算结果", "Simulation results"),
            form=form,
            trial=with_units(with_names, "organisation_id", store=desk.store)[0],
            status=form.status,
            words=RULES,
            shown=shown,
            states=TRIALS,
            working=running,
            lines=lines["items"],
            next_cursor=lines["next_cursor"],
            why_not=refusal_of(lambda: _must(trial, desk)),
            back=(
                f"{HREF}?organisation_id={trial['organisation_id']}",
                t("规则试算", "Rule simulations"),
            ),
        )
        if running and not form.sent:
            response.headers["Refresh"] = str(_SECONDS)
        return response

    @routes.get("/<string:key>/table.<string:kind>")
    @allow("coordinator")
    def table(key: str, kind: str) -> Response:
        kind = "csv" if kind == "csv" else "xlsx"
        data = table_of(key, kind, language(), by=current(), store=desk.store)
        return download(data, f"trial.{kind}")

    return routes


def _with_sums(trial: dict[str, Any]) -> dict[str, Any]:
    """Copy the totals into ``sums``, because ``people`` is later overwritten with names."""
    sums = {name: trial[name] for name in ("people", "gained", "lost")}
    return {**trial, "sums": sums, "applied_by": (trial["applied"] or {}).get("by")}


def _apply(form: Form, key: str, desk: Desk) -> Any:
    reason = form.load(ApplyBody())["reason"]
    return apply_rules(key, reason, by=current(), context=desk)


def _must(trial: Any, desk: Desk) -> None:
    """Raise a domain error if the caller cannot apply the simulation."""
    must_be_hers_to_apply(trial, current(), desk.store)
    if desk.clock() - trial["at"] > timedelta(days=MOST_DAYS):
        raise TrialTooOld(days=MOST_DAYS)
