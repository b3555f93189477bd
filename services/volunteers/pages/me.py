"""One's own record: what is kept, how to change it, who looked at it, how to leave."""

from datetime import timedelta
from typing import Any

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.http.inputs import OwnFields, Phone, StandingInput
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.change_standing import change_standing
from services.volunteers.operations.people.look_at_volunteer import look_at_volunteer
from services.volunteers.pages import choosing, cookies, words
from services.volunteers.store import Store
from services.volunteers.views import accesses as looks
from services.volunteers.views import organisations, people, teams
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.cookies import LANGUAGE, put
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import CursorArgs, Id, Input

_TOLD_FOR = timedelta(days=60)
_YEAR = 365 * 24 * 3600
_WORD_LISTS = ("qualifications", *(one.name for one in FIELDS if one.kind == "texts"))


class ContactPage(OwnFields):
    """Contact details. A phone can be replaced but not removed."""

    phone = Phone(required=True)


class OrganisationPage(Input):
    """Where to."""

    organisation_id = Id(required=True)


def pages(context: Context) -> Pages:
    """/me and what is below it, but the password."""
    routes = Pages("me", __name__, url_prefix="/me")

    def mine() -> dict[str, Any]:
        who = current()
        person = look_at_volunteer(who.volunteer_id, actor=who, context=context)
        return people.details(person, context.settings, context.clock())

    _reading(routes, mine, context)
    _contact(routes, mine, context)
    _moving(routes, mine, context)
    _leaving(routes, context)
    return routes


def _reading(routes: Pages, mine: Any, context: Context) -> None:
    @routes.get("")
    @allow("volunteer")
    def record() -> Response:
        """All that is kept of me, but the document's number."""
        person = mine()
        codes = looks.codes(
            person["volunteer_id"], context.store, after=context.clock() - _TOLD_FOR
        )
        return show(
            "volunteers/me.html",
            title=t("我的资料", "My record"),
            person=person,
            codes=codes,
            own=context.settings,
            **around(person, context.store),
        )

    @routes.get("/accesses")
    @allow("volunteer")
    def accesses() -> Response:
        """Who looked at my data, the latest first."""
        args = CursorArgs().load({"cursor": request.args.get("cursor")})
        found = looks.accesses(
            current().volunteer_id, context.store, cursor=args["cursor"], limit=50
        )
        return show(
            "volunteers/accesses.html",
            title=t("谁看过我的资料", "Who looked at my record"),
            back=("/me", t("我的资料", "My record")),
            found=found,
            looks=words.LOOKS,
        )


def _contact(routes: Pages, mine: Any, context: Context) -> None:
    @routes.route("/contact", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def contact() -> Response:
        """Phone, e-mail, language, skills, kinds of service, area."""
        lock_for_edit(current().volunteer_id)
        form = EditForm(as_typed(mine()), record=context.store.people.get(current().volunteer_id))
        schema = ContactPage(partial=() if "phone" in form.first else ("phone",))
        if form.sent and form.attempt(lambda: _change(form, schema, context)):
            answer = done("/me", "资料已更改。", "Your record was changed.")
            put(answer, LANGUAGE, form.result["language"], seconds=_YEAR)
            return answer
        return show(
            "volunteers/contact.html",
            title=t("更改联系方式和特长", "Change contact and skills"),
            status=form.status,
            back=("/me", t("我的资料", "My record")),
            form=form,
            said=FIELDS,
            languages=words.options(words.LANGUAGES),
        )


def _moving(routes: Pages, mine: Any, context: Context) -> None:
    @routes.route("/organisation", methods=["GET", "POST"])
    @allow("volunteer")
    def organisation() -> Response:
        """Move to another organisation; the hours go along."""
        lock_for_edit(current().volunteer_id)
        form = EditForm(mine())
        if choosing.carried_out(form, lambda: _change(form, OrganisationPage(), context)):
            return done("/me", "所属组织已更改。", "Your organisation was changed.")
        return show(
            "volunteers/my_organisation.html",
            title=t("更换所属组织", "Change my organisation"),
            status=form.status,
            back=("/me", t("我的资料", "My record")),
            form=form,
            choice=choosing.organisations(context.store, form),
        )


def _change(form: Form, schema: Input, context: Context) -> Any:
    who = current()
    return change_details(who.volunteer_id, form.load(schema), actor=who, context=context)


def _leaving(routes: Pages, context: Context) -> None:
    @routes.route("/leave", methods=["GET", "POST"])
    @allow("volunteer")
    def leave() -> Response:
        """Leave for good: asked once, and told what stays."""
        form = Form()
        if form.sent and form.attempt(lambda: _leave(form)):
            return cookies.forget(
                done("/", "您已退出。感谢您的付出。", "You have left. Thank you for all you gave.")
            )
        return show(
            "volunteers/leave.html",
            title=t("退出志愿服务", "Leave"),
            status=form.status,
            back=("/me", t("我的资料", "My record")),
            form=form,
        )

    def _leave(form: Form) -> Any:
        who = current()
        reason = form.load(StandingInput())["reason"]
        return change_standing(who.volunteer_id, "left", reason=reason, actor=who, context=context)


def around(person: dict[str, Any], store: Store) -> dict[str, Any]:
    """The names a record needs: of its organisation, its teams and where its roles hold."""
    held = [one["organisation_id"] for one in (*person["roles"], *person["role_history"])]
    givers = store.people.names(one["by"] for one in person["role_history"])
    nodes = organisations.named(store, [person["organisation_id"], *held])
    trails = organisations.trails(store, list(nodes.values()))
    names = teams.names(store, person["team_ids"])
    return {
        "organisation": trails.get(person["organisation_id"], ""),
        "teams": [names[one] for one in person["team_ids"] if one in names],
        "roles": [
            (words.ROLES[one["role"]], trails.get(one["organisation_id"], ""), one)
            for one in person["roles"]
        ],
        "role_steps": [
            (
                words.ROLE_STEPS[one["step"]],
                words.ROLES[one["role"]],
                trails.get(one["organisation_id"], ""),
                givers.get(one["by"]),
                one["at"],
            )
            for one in person["role_history"]
        ],
        "document": words.document(person["identity_kind"]),
        "said": FIELDS,
        "sexes": words.SEXES,
        "statuses": words.STATUSES,
        "steps": words.STEPS,
        "relations": words.RELATIONS,
        "languages_of": words.LANGUAGES,
    }


def as_typed(person: dict[str, Any]) -> dict[str, Any]:
    """A record as a form first shows it: lists of words on one line."""
    lists = {name: value for name, value in person.items() if name in _WORD_LISTS}
    return {**person, **{name: "、".join(value) for name, value in lists.items()}}
