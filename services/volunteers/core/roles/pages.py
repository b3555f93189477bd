"""Pages for listing, assigning and removing roles."""

from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, make_response, redirect, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.domain import roles
from services.volunteers.core.people.operations import authorise_access_audit
from services.volunteers.core.people.pages import labels
from services.volunteers.core.people.pages.lookup import require_volunteer_id
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.records.domain.types import Role, Volunteer
from services.volunteers.core.records.pages import parse_query
from services.volunteers.core.roles import views as roles_views
from services.volunteers.core.roles.operations import RoleAssignment, grant_role, revoke_role
from services.volunteers.core.roles.schemas import GrantInput, GrantsArgs
from shared.office.sole_decision_pages import SERVICES
from shared.pages import Form, Pages, cookies, done, show, t
from shared.pages.gathering import gather
from shared.security.auth import Identity
from shared.sole_decisions.own_role import (
    OWN_ROLE_URL,
    can_take_own_role,
    find_path_without_role,
    waive_own_role,
)
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Input, Text

_FILTERS = ("organisation_id", "volunteer_id")


class GivingPage(Input):
    """The role assignment form. ``number`` accepts a volunteer number or name."""

    number = Text(required=True, max=60)
    role = fields.String(required=True, validate=validate.OneOf(roles.ROLES))
    organisation_id = Id(required=True)


class GrantRow(NamedTuple):
    """A row of the list: one role of one person."""

    volunteer_id: str
    name: str
    number: str
    grant: Role
    role: str
    organisation: str
    can_remove: bool
    can_hand_over: bool


def pages(context: Context) -> Pages:
    """Build the /office/grants blueprint."""
    routes = Pages("grants", __name__, url_prefix="/office/grants")

    @routes.get("")
    @allow("coordinator")
    def list_grants() -> Response:
        """List the role holders in the caller's scope."""
        args = parse_query(GrantsArgs(), *_FILTERS, "cursor")
        organisation_id = args.pop("organisation_id")
        paths = current().paths("coordinator")
        if organisation_id:
            path = context.store.organisations.get(organisation_id)["path"]
            current().must_reach("coordinator", path)
            paths = [path]
        results = roles_views.list_role_holders(
            context.store, paths=paths, reader=current(), **args
        )
        organisation_ids = [
            grant["organisation_id"] for item in results["items"] for grant in item["roles"]
        ]
        organisations = organisations_views.get_by_ids(context.store, organisation_ids)
        reader = context.store.people.get_actor(current().volunteer_id)
        rows = [
            GrantRow(
                holder["volunteer_id"],
                holder["name"],
                holder["number"],
                grant,
                str(labels.ROLES[grant["role"]]),
                organisation["name"]
                if (organisation := organisations.get(grant["organisation_id"]))
                else "",
                can_remove=grant["role"] in grantable_roles(current())
                and holder["volunteer_id"] != current().volunteer_id,
                can_hand_over=roles.ranks_above(reader, grant),
            )
            for holder in results["items"]
            for grant in holder["roles"]
        ]
        next_params = {"organisation_id": organisation_id or "", "cursor": results["next_cursor"]}
        form = Form(request.args.to_dict())
        return show(
            "roles/grants.html",
            title=t("权限管理", "Roles and permissions"),
            form=form,
            rows=rows,
            own_role_url=OWN_ROLE_URL if can_take_own_role(current(), context) else "",
            volunteer_id=args["volunteer_id"],
            filter_query=get_filter_query(),
            organisations=picker.list_filter_options(
                context.store, form, current().paths("coordinator")
            ),
            next_url="?" + urlencode(next_params) if results["next_cursor"] else "",
        )

    @routes.get("/<string:volunteer_id>/uses")
    @allow("coordinator")
    def list_data_accesses(volunteer_id: str) -> Response:
        """List the volunteer data that a role holder has accessed."""
        actor = current()
        args = parse_query(CursorArgs(), "cursor")
        person = authorise_access_audit(volunteer_id, actor=actor, context=context)
        results = people_views.list_by_actor(
            volunteer_id, context.store, paths=actor.paths("coordinator"), **args
        )
        return show(
            "roles/uses.html",
            title=t(f"{person['name']}的访问记录", f"Data accessed by {person['name']}"),
            back=(f"/office/people/{volunteer_id}?tab=account", person["name"]),
            results=results,
            actions=labels.AUDIT_ACTIONS,
            retention_days=context.settings.accesses_days,
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def assign_role() -> Response:
        """Assign a role, effective from the holder's next token (within 15 minutes)."""
        if "own" in request.args:
            return _show_own_role(context)
        form = Form({"number": request.args.get("number", ""), "role": "organiser"})
        if form.sent and form.attempt(lambda: _grant(form)):
            name = form.result["name"]
            role = labels.ROLES[form.value("role").strip()]
            return done(
                "/office/grants",
                f"已授予 {name} {role.zh}角色，15分钟内生效；本人重新登录立即生效。",
                f"{name} will have the {role.en} role within 15 minutes, "
                "or as soon as they sign in again.",
            )
        return show(
            "roles/grant_new.html",
            title=t("授予角色", "Assign a role"),
            status=form.status,
            back=("/office/grants", t("权限管理", "Roles and permissions")),
            form=form,
            roles=records_pages.options(labels.ROLES, grantable_roles(current())),
            organisations=picker.list_options(context.store, current().paths("coordinator")),
        )

    def _grant(form: Form) -> Volunteer:
        values = form.load(GivingPage())
        volunteer_id = require_volunteer_id(values.pop("number"), "number", context)
        assignment = RoleAssignment(volunteer_id=volunteer_id, **values)
        return grant_role(assignment, actor=current(), context=context)

    @routes.post("/withdraw")
    @allow("organiser")
    def remove_role() -> Response:
        """Remove a volunteer's role or the caller's own."""
        form = Form()
        is_own = request.form.get("volunteer_id") == current().volunteer_id
        next_url = "/me" if is_own else f"/office/grants{get_filter_query()}"
        if form.attempt(lambda: _revoke(form, context)):
            return _confirm_removal(form.result, next_url, context)
        return show(
            "roles/not_taken.html",
            title=t("无法撤销角色", "The role could not be removed"),
            status=form.status,
            back=(next_url, t("返回", "Back")),
            form=form,
        )

    return routes


def _revoke(form: Form, context: Context) -> Volunteer:
    assignment = RoleAssignment(**form.load(GrantInput()))
    return revoke_role(assignment, actor=current(), context=context)


def _show_own_role(context: Context) -> Response:
    """Let a lone administrator become her office's coordinator by giving one reason."""
    actor = current()
    path = find_path_without_role(actor)
    if path is None:
        return make_response(redirect("/office/grants", 303))
    try:
        organisation_id = waive_own_role(roles.OwnRole(), actor, path, context).organisation_id
    except roles.OwnRole as refusal:
        zh = "本单位或下级还有其他工作人员，您不能自己兼任妇联干部，请由另一位系统管理员任命。"
        en = "You have a colleague here or below, so another administrator must give you this role."
        note_zh, note_en = refusal.note
        return done("/office/grants/invitations", zh + note_zh, en + note_en, is_refusal=True)
    assignment = RoleAssignment(
        volunteer_id=actor.volunteer_id, role="coordinator", organisation_id=organisation_id
    )
    form = Form()
    if form.sent and form.attempt(lambda: grant_role(assignment, actor=actor, context=context)):
        response = done(
            "/session/renew?next=/desk/families",
            "您已兼任妇联干部，可以建立家庭档案、登记走访和慰问了。",
            "You are now the coordinator too, and can record families, visits and gifts.",
        )
        cookies.drop(response, cookies.SESSION)  # the renewed access token has the new role
        return response
    return show(
        "roles/own_role.html",
        title=t("由我兼任妇联干部", "Become the coordinator"),
        status=form.status,
        back=("/office/grants", t("权限管理", "Roles and permissions")),
        form=form,
    )


def sole_decision_pages() -> Pages:
    routes = Pages("decided_alone", __name__, url_prefix="/office/grants")

    @routes.get("/sole-decisions")
    @allow("coordinator")
    def list_sole_decisions() -> Response:
        """List the decisions that were taken without a second person."""
        return show(
            "roles/sole_decisions.html",
            title=t("单独办理记录", "Decided alone"),
            decisions=gather("sole-decisions", SERVICES),
        )

    return routes


def get_filter_query() -> str:
    """Return the list's filter in the current URL as a query string, or nothing without one."""
    query = urlencode({name: request.args[name] for name in _FILTERS if request.args.get(name)})
    return f"?{query}" if query else ""


def _confirm_removal(person: Volunteer, next_url: str, context: Context) -> Response:
    """Confirm the removal, on the page of the person's remaining duties if she has any.

    Some powers, such as leading a team, do not end with the role.
    """
    powers = roles_views.list_remaining_powers(person, context.store, context.clock())
    kinds = {power["kind"] for power in powers}
    zh = "角色已撤销。任职期间的结对和协办暂停，经确认后恢复；属于留任职务的不受影响。"
    en = (
        "The role has been removed. Any pairings and invitations to advise from the time in it are "
        "suspended until confirmed, unless they belong to a remaining role."
    )
    if person["_id"] == current().volunteer_id or kinds <= {"role"}:
        return done(next_url, zh, en)
    return done(
        f"/office/grants/{person['_id']}/powers{get_filter_query()}",
        f"{zh}她还担任以下职务，不再担任的请逐项移交。",
        f"{en} She still has the duties below: hand over any that she is giving up.",
    )


def grantable_roles(actor: Identity) -> list[str]:
    """Return the roles to offer, based on the token. The operation does the full check."""
    return list(roles.ROLES) if actor.has("administrator") else ["organiser"]
