"""Office pages to view hour rules, and to propose, confirm or withdraw a change.

A stored change (``row``) has ``values`` by rule key, where None returns a rule to its inherited
value. A second coordinator must confirm it before its first day (``from``), unless the author
(``by``) has no colleague. ``taken_back`` is set once it is withdrawn.
"""

from datetime import date, timedelta
from typing import Any

from flask import Response, request
from marshmallow import fields

from services.hours.core.page_components.pages.office import (
    OfficeContext,
    OrganisationArgs,
    redirect_to_next,
)
from services.hours.core.replicas.views import with_people
from services.hours.core.rules.domain.refusals import RuleInForce, SamePersonTwice
from services.hours.core.rules.domain.validation import validate_rules
from services.hours.core.rules.operations import (
    confirm_rules,
    keep_requiring_identity,
    set_rules,
    withdraw_rules,
)
from services.hours.core.rules.pages.display import (
    change_status,
    describe_period,
    describe_values,
    rule_inputs,
    rule_rows,
)
from services.hours.core.rules.pages.example import Example, load_example
from services.hours.core.rules.pages.form import parse_rule_form, reword_errors
from services.hours.core.rules.pages.labels import RULES, describe_effect, format_rule_value
from services.hours.core.rules.views import (
    read_rule_change,
    rules_history,
    rules_in_force,
    rules_to_confirm,
)
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.security.auth import Identity
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input

HREF = "/office/rules"


class RuleChangeForm(Input):
    """The organisation and local start date of a rule change."""

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from")


def pages(context: OfficeContext) -> Pages:
    """Build the pages for current rules, their history, pending changes and the change form."""
    routes = Pages("office_rules", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def show_rules() -> Response:
        by = current()
        args = load_query(OrganisationArgs())
        units, organisation_id = context.select_organisation(
            by, "organiser", args["organisation_id"]
        )
        day = args["date"] or context.today
        can_change = by.has("coordinator") and organisation_id
        in_force = (
            rules_in_force(organisation_id, day, store=context.store)
            if organisation_id
            else {"items": []}
        )
        return show(
            "rules/rules.html",
            title=t("计时规则", "Hour rules"),
            form=Form({"organisation_id": organisation_id, "date": day.isoformat()}),
            units=units,
            date=day,
            is_other_day=day != context.today,
            where=organisation_id,
            change_href=f"{HREF}/change?organisation_id={organisation_id}" if can_change else "",
            rules=rule_rows(in_force["items"]),
            example=organisation_id and load_example(organisation_id, day, {}, context),
            history=_history(organisation_id, args, by, context),
            describe_period=describe_period,
            describe_values=describe_values,
        )

    @routes.get("/waiting")
    @allow("coordinator")
    def list_pending_changes() -> Response:
        """List the rule changes that the caller can confirm."""
        items = rules_to_confirm(current(), context=context)
        title = t("待确认的新规则", "Rules to confirm")
        return show(
            "rules/pending_changes.html",
            title=title,
            items=items,
            describe_period=describe_period,
            describe_values=describe_values,
            back=(HREF, t("计时规则", "Hour rules")),
        )

    @routes.route("/change", methods=["GET", "POST"])
    @allow("coordinator")
    def propose_change() -> Response:
        organisation_id = request.args.get("organisation_id", "")
        form = Form({"organisation_id": organisation_id})
        is_preview = form.value("step") == "preview"
        if form.sent and not is_preview and form.attempt(lambda: _submit_change(form, context)):
            message = (
                "新规则已提交。请另一位妇联干部在生效日期之前确认，否则不会生效。",
                "Change submitted. Another coordinator must confirm it before its start date.",
            )
            if is_alone(current(), form.result["path"], context, for_others=True):
                message = (
                    "新规则已提交。请在生效日期之前点“确认”，否则不会生效。",
                    "Change submitted. Confirm it before its start date.",
                )
            return done(f"{HREF}/rows/{form.result['_id']}", *message)
        units, selected_id, current_values = load_rule_form_options(form, context)
        keys = chosen_keys(tuple(RULES))
        example = _preview_change(form, selected_id, context) if selected_id else None
        reword_errors(form)
        return show(
            "rules/new_change.html",
            title=t("修改规则", "Change rules"),
            form=form,
            status=form.status,
            units=units,
            inputs=rule_inputs(keys, current_values),
            example=example,
            rule_labels=RULES,
            tomorrow=context.today + timedelta(days=1),
            is_partial=len(keys) < len(RULES),
            back=(f"{HREF}?organisation_id={selected_id}", t("计时规则", "Hour rules")),
        )

    # An upgraded installation goes on holding the hours of people without an ID number. This
    # records the office's choice to stay with that. No rule changes, so nobody has to confirm it.
    @routes.post("/keep-identity-rule")
    @allow("coordinator")
    def keep_identity_rule() -> Response:
        organisation_id = request.form.get("organisation_id", "")
        keep_requiring_identity(organisation_id, by=current(), context=context)
        return done(
            "/office",
            "规则不变：志愿者登记证件号码后，时长才会计入。",
            "Hours still require an ID first.",
        )

    @routes.route("/rows/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_rule_change(key: str) -> Response:
        """Show a rule change, and confirm or withdraw it."""
        return _review_change(key, context)

    return routes


def load_rule_form_options(
    form: Form, context: OfficeContext
) -> tuple[list[tuple[str, str]], str, dict[str, Any]]:
    """Return the organisation choices, the selected organisation's id and its current rules."""
    organisation_id = form.value("organisation_id")
    units, default_id = context.select_organisation(current(), "coordinator", None)
    selected_id = organisation_id if organisation_id in dict(units) else default_id
    in_force = (
        rules_in_force(selected_id, context.today, store=context.store)["items"]
        if selected_id
        else []
    )
    return units, selected_id, {rule["key"]: rule["value"] for rule in in_force}


def chosen_keys(all_keys: tuple[str, ...]) -> list[str]:
    """Return the rule keys to show: those named by ``?key=``, or all of them."""
    return [key for key in all_keys if key in request.args.getlist("key")] or list(all_keys)


def _submit_change(form: Form, context: OfficeContext) -> Any:
    body = form.load(RuleChangeForm())
    values = parse_rule_form(request.form, RULES)
    return set_rules(body["organisation_id"], body["first"], values, by=current(), context=context)


def _preview_change(form: Form, organisation_id: str, context: OfficeContext) -> Example | None:
    """Work the example with the form's values, or mark an invalid one and return None."""
    values = parse_rule_form(request.form, RULES)
    if values:
        form.attempt(lambda: validate_rules(values))
    if any(field.startswith("values.") for field in form.errors):
        return None
    return load_example(organisation_id, context.today + timedelta(days=1), values, context)


def _history(
    organisation_id: str, args: dict[str, Any], by: Identity, context: OfficeContext
) -> dict[str, Any] | None:
    """Return a page of past rule changes, or None unless the caller is a coordinator in scope."""
    organisation = context.store.replicas.organisation(organisation_id) if organisation_id else None
    if organisation is None or not by.reaches("coordinator", organisation["path"]):
        return None
    page = rules_history(organisation_id, args["cursor"], 20, by=by, store=context.store)
    rows = with_people(page["items"], "by", store=context.store)
    items = [row | {"badge": change_status(row, context.today).badge} for row in rows]
    return {**page, "items": items}


def href(row: Any) -> str:
    """Return the URL of a rule change's page."""
    return f"{HREF}/rows/{row['_id']}"


def _is_open(row: Any, context: OfficeContext) -> bool:
    """Return whether the change can still be confirmed or withdrawn."""
    return bool(row["from"] > context.today.isoformat() and not row.get("taken_back"))


def _denial_reason(row: Any, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot confirm the change, or None if they can."""
    by = current()
    if row["by"] == by.volunteer_id and not is_alone(by, row["path"], context, for_others=True):
        return SamePersonTwice().text(language())
    return None if _is_open(row, context) else RuleInForce().text(language())


def _review_change(key: str, context: OfficeContext) -> Response:
    by = current()
    row = read_rule_change(key, by=by, store=context.store)
    forms = {name: Form(name=name) for name in ("confirm", "take_back")}
    kwargs: dict[str, Any] = {"by": by, "context": context}
    confirm = forms["confirm"]
    withdraw = forms["take_back"]
    if confirm.sent and confirm.attempt(lambda: confirm_rules(key, **kwargs)):
        remaining = rules_to_confirm(by, context=context)
        return redirect_to_next(
            remaining,
            href,
            f"{HREF}/waiting",
            Bilingual("新规则已确认。", "Rule change confirmed."),
        )
    if withdraw.sent and withdraw.attempt(lambda: withdraw_rules(key, **kwargs)):
        return done(f"{HREF}/rows/{key}", "规则变更已撤回。", "Rule change withdrawn.")
    in_force = rules_in_force(row["organisation_id"], context.today, store=context.store)["items"]
    # Today's values by rule key, to show beside the proposed ones.
    now = {rule["key"]: rule["value"] for rule in in_force}
    proposed = {name: value for name, value in row["values"].items() if value is not None}
    example = None
    if _is_open(row, context):
        first = date.fromisoformat(row["from"])
        example = load_example(row["organisation_id"], first, row["values"], context)
    return show(
        "rules/change.html",
        title=t("规则变更详情", "Rule change"),
        row=row,
        period=describe_period(row),
        **change_status(row, context.today)._asdict(),
        forms=forms,
        status=max(form.status for form in forms.values()),
        words=RULES,
        format_value=format_rule_value,
        now=now,
        effects={name: describe_effect(name, now | proposed) for name in proposed},
        example=example,
        denial_reason=_denial_reason(row, context),
        open=_is_open(row, context),
        back=(f"{HREF}?organisation_id={row['organisation_id']}", t("计时规则", "Hour rules")),
    )
