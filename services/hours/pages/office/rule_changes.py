"""Office page to confirm a rule change as second approver, or withdraw it before it starts."""

from typing import Any

from flask import Response

from services.hours.domain.rules.refusals import RuleInForce, SamePersonTwice
from services.hours.operations.rules.confirm_rules import confirm_rules
from services.hours.operations.rules.withdraw_rules import withdraw_rules
from services.hours.pages.office.common import OfficeContext, redirect_to_next
from services.hours.pages.office.rule_labels import RULES, format_rule_value
from services.hours.pages.office.rules import HREF
from services.hours.views.office.details import read_rule_change
from services.hours.views.office.lists import rules_to_confirm
from services.hours.views.rules.rules_in_force import rules_in_force
from shared.pages import Both, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language


def pages(context: OfficeContext) -> Pages:
    """Build the rule change page with its confirm and withdraw actions."""
    routes = Pages("rule_rows", __name__, url_prefix=f"{HREF}/rows")

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_rule_change(key: str) -> Response:
        """Show a rule change, and confirm or withdraw it."""
        by = current()
        row = read_rule_change(key, by=by, store=context.store)
        forms = {name: Form(name=name) for name in ("confirm", "take_back")}
        kwargs: dict[str, Any] = {"by": by, "context": context}
        confirm, withdraw = forms["confirm"], forms["take_back"]
        if confirm.sent and confirm.attempt(lambda: confirm_rules(key, **kwargs)):
            remaining = rules_to_confirm(by, context.today, 2, store=context.store)
            return redirect_to_next(
                remaining, href, f"{HREF}/waiting", Both("已确认。", "Rule change confirmed.")
            )
        if withdraw.sent and withdraw.attempt(lambda: withdraw_rules(key, **kwargs)):
            return done(f"{HREF}/rows/{key}", "已撤回。", "Rule change withdrawn.")
        in_force = rules_in_force(row["organisation_id"], context.today, store=context.store)[
            "items"
        ]
        return show(
            "hours/office/rules_row.html",
            title=t("规则变更详情", "Rule change"),
            row=row,
            forms=forms,
            status=max(form.status for form in forms.values()),
            words=RULES,
            format_value=format_rule_value,
            now={rule["key"]: rule["value"] for rule in in_force},
            denial_reason=_denial_reason(row, context),
            open=_is_open(row, context),
            back=(f"{HREF}?organisation_id={row['organisation_id']}", t("计时规则", "Hour rules")),
        )

    return routes


def href(row: Any) -> str:
    """Return the URL of a rule change's page."""
    return f"{HREF}/rows/{row['_id']}"


def _is_open(row: Any, context: OfficeContext) -> bool:
    """Return whether the change can still be confirmed or withdrawn."""
    return bool(row["from"] > context.today.isoformat() and not row.get("taken_back"))


def _denial_reason(row: Any, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot confirm the change, or None if they can."""
    if row["by"] == current().volunteer_id:
        return SamePersonTwice().text(language())
    return None if _is_open(row, context) else RuleInForce().text(language())
