"""What an office asks of a kind: coordinators tick fields and add their own, organisers read."""

from flask import Response, request
from marshmallow import fields, validate

from services.registers.cases.asked import add_field
from services.registers.context import Context
from services.registers.domain.own_fields import TYPES
from services.registers.pages.where import home_of
from shared.cases.kind import Kind
from shared.cases.own import form_at
from shared.pages import Both, EditForm, Form, Pages, done, show, t
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Prose


class NewField(Input):
    name = Prose(required=True, max=40)
    kind = fields.String(required=True, validate=validate.OneOf([*TYPES]))
    choices = fields.List(Prose(max=50), load_default=list, validate=validate.Length(max=50))


TITLE = Both("登记内容", "What is asked")
_REMOVED = (
    "不再询问，已填的内容保留。要恢复，再增加同名的一项即可。",
    "It is no longer asked; what was said stays. To ask again, add it by the same name.",
)


def pages(path: str, kind: Kind, context: Context) -> Pages:
    """``path``: of the kind's own pages under /desk."""
    routes = Pages(f"asked_{path}", __name__, url_prefix=f"/desk/{path}")
    optional = [one for one in kind.asked if not (one.needed or one.filled or one.qualifies)]

    @routes.route("/asked", methods=["GET", "POST"])
    @allow("organiser")
    def asked() -> Response:
        home, by = home_of(context), current()
        lock_for_edit(f"{home['_id']}/{path}")
        here = form_at(kind, home["path"], context)
        left = [one.name for one in optional if one.name in here.without]
        ticked = EditForm(
            {"fields": [one.name for one in optional if one.name not in left]}, "fields"
        )
        added, removed = Form(name="own"), Form(name="remove")
        href = f"/desk/{path}/asked?organisation_id={home['_id']}"
        if request.method == "POST":
            by.must_reach("coordinator", home["path"])
        if ticked.sent:
            gone = [one.name for one in optional if one.name not in ticked.list("fields")]
            forms = context.store.forms
            if ticked.attempt(lambda: forms.leave_out(home["_id"], kind.collection, gone)):
                return done(href, "已保存。", "It is saved.")
        if removed.sent:
            context.store.forms.remove(home["_id"], kind.collection, removed.value("name"))
            return done(href, *_REMOVED)
        if added.sent and added.attempt(lambda: _add(added, kind, home, context)):
            return done(href, "已增加。", "It is added.")
        own = context.store.forms.of(kind.collection).get(home["_id"], {}).get("own", ())
        return show(
            "registers/asked.html",
            title=str(TITLE),
            home=home,
            back=(f"/desk/{path}", t(*kind.title)),
            status=max(added.status, ticked.status),
            ticked=ticked,
            added=added,
            form=Form({"organisation_id": home["_id"]}),
            units=context.store.copies.choices(by.paths("organiser")),
            may_change=by.reaches("coordinator", home["path"]),
            optional=[(one.name, t(*one.words)) for one in optional],
            types=[(key, t(*said)) for key, said in TYPES.items()],
            own=[(one, t(*TYPES[one.kind])) for one in here.own],
            mine={one["name"] for one in own},
        )

    return routes


def _add(form: Form, kind: Kind, home: Document, context: Context) -> None:
    typed = form.load(NewField())
    add_field(
        kind, home, typed["name"], typed["kind"], typed["choices"], by=current(), context=context
    )
