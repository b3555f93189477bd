"""Generate the office's list, detail and creation pages for a type of case.

A case is a record that one person files and another decides by taking a step (a state transition).
"""

from collections.abc import Iterable, Mapping
from typing import Any

from flask import Response, request

from shared.auth import Identity, OutOfScope
from shared.cases import reading, schemas
from shared.cases.forms import add_change, filing, may_change
from shared.cases.kind import HERSELF, Kind, Record, Step, value_of
from shared.cases.own import OfficeForm, form_at, form_of
from shared.cases.shown import Names, facts_of, options_of, outcome_of, short_of, state_of
from shared.cases.standing import must_be_hers, place_of
from shared.cases.steps import asks_of, chosen
from shared.cases.taking import take
from shared.fields import Words
from shared.pages import Both, Form, Pages, done, show, t
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.problems import language

ALL = "all"
_ALL = {ALL: ("全部", "All")}
_ADD = ("新增", "Add")
_LINES, _SHOWN = 50, 5
_NEXT = Both("下面是下一条。", "The next item is shown below.")
_NONE_LEFT = Both("没有其他待处理事项。", "There are no more pending items.")


def pages(
    kind: Kind,
    context: Any,
    path: str,
    *,
    beside: Mapping[str, Words] | None = None,
    new: str = "",
    under: str = "office",
) -> Pages:
    """Build the blueprint of the pages at ``/<under>/<path>``.

    ``beside`` maps the paths of related pages to their titles. ``new`` is the URL of a custom
    creation page, if there is one.
    """
    href = f"/{under}/{path}"
    blueprint = Pages(f"{under}_{path.replace('/', '_')}", __name__, url_prefix=href)
    staff_can_file = kind.asked and kind.files != HERSELF
    lists = {f"/{under}/{key}": title for key, title in (beside or {}).items()}
    _add_list(
        blueprint, kind, context, href, new or (f"{href}/new" if staff_can_file else ""), lists
    )
    _add_one(blueprint, kind, context, href)
    if staff_can_file:
        _add_new(blueprint, kind, context, href)
    if kind.lasts:
        add_change(blueprint, kind, context, href)
    return blueprint


def _add_list(
    blueprint: Pages, kind: Kind, context: Any, href: str, new: str, beside: Mapping[str, Words]
) -> None:
    @blueprint.get("")
    @allow(kind.reads)
    def listed() -> Response:
        """List cases, filtered by state and organisation."""
        by, query = current(), request.args
        organisations = context.store.copies.choices(by.paths(kind.reads))
        organisation_id, state = query.get("organisation_id"), query.get("state")
        organisation_id = organisation_id if organisation_id in dict(organisations) else None
        state = state if state in (*kind.states, ALL) else kind.first
        page = reading.within(
            kind, None if state == ALL else state, query.get("cursor") or None, _LINES,
            organisation_id=organisation_id, by=by, context=context,
        )  # fmt: skip
        names = Names(kind, page["items"], context)
        return show(
            "cases/list.html", title=t(*kind.title), about=t(*kind.about),
            units=organisations,
            form=Form({"state": state, "organisation_id": organisation_id or ""}),
            items=[_line(kind, record, names, href) for record in page["items"]],
            states=[(key, t(*label)) for key, label in {**kind.states, **_ALL}.items()],
            new=new if by.has(kind.files) else "", new_label=t(*kind.label(*_ADD)),
            beside=[(key, t(*label)) for key, label in beside.items()],
            next_cursor=page["next_cursor"],
        )  # fmt: skip


def _line(kind: Kind, record: Record, names: Names, href: str) -> dict[str, Any]:
    """Build a list row, with the first field as its heading and the next few as its summary."""
    summary_fields = [field for field in kind.fields if field.kind not in ("id", "key")][:_SHOWN]
    head, *more = [short_of(field, value_of(record, field.kept), names) for field in summary_fields]
    return {
        "head": head, "text": " · ".join(text for text in more if text), "at": record["at"],
        "state": state_of(kind, record), "href": f"{href}/{kind.id_of(record)}",
        "open": kind.waits and not kind.ended(kind.state_of(record)),
    }  # fmt: skip


def _add_one(blueprint: Pages, kind: Kind, context: Any, href: str) -> None:
    @blueprint.route("/<string:key>", methods=["GET", "POST"] if kind.steps else ["GET"])
    @allow(kind.reads)
    def one(key: str) -> Response:
        """Show a case and handle its decision form."""
        by = current()
        record = reading.one(kind, key, by=by, context=context)
        steps, why_not = _offered(kind, record, by, context)
        form = Form({"verdict": steps[0].to} if steps else {})
        if form.sent and form.attempt(lambda: _take(form, kind, key, context)):
            return _onward(kind, href, key, by, context)
        names = Names(kind, [record], context)
        return show(
            "cases/one.html", title=record.get("title") or t(*kind.label()),
            back=(href, t(*kind.title)), form=form,
            more=kind.more(record, context) if kind.more else (),
            status=form.status, facts=facts_of(kind, record, names, context), why_not=why_not,
            outcome=outcome_of(kind, record, names), state=state_of(kind, record),
            verdicts=[(step.to, t(step.zh, step.en)) for step in steps],
            asked=[(field, options_of(field, kind.reads, by, context)) for field in asks_of(steps)],
            change=f"{href}/{key}/change" if may_change(kind, record, by, context) else "",
        )  # fmt: skip


def _add_new(blueprint: Pages, kind: Kind, context: Any, href: str) -> None:
    @blueprint.route("/new", methods=["GET", "POST"])
    @allow(kind.files)
    def new() -> Response:
        """Show and handle the creation form."""
        form = Form({field.name: request.args.get(field.name, "")[:40] for field in kind.asked})
        office_form = form_of(kind, current().paths(kind.files), context)
        form_fields = office_form.asked(kind.asked)
        if form.sent and form.attempt(lambda: filing(form, kind, office_form, context)):
            return _filed(kind, form.result, office_form, href, context)
        return show(
            "cases/new.html", title=t(*kind.label(*_ADD)), back=(href, t(*kind.title)),
            form=form, status=form.status, about=t(*kind.about),
            asked=[
                (field, options_of(field, kind.files, current(), context)) for field in form_fields
            ],
        )  # fmt: skip


def _filed(kind: Kind, record: Record, here: OfficeForm, href: str, context: Any) -> Response:
    """Redirect to the new case, or to its edit page if its organisation has more custom fields."""
    url = f"{href}/{kind.id_of(record)}"
    organisation_form = form_at(kind, place_of(kind, record, context), context)
    if kind.lasts and any(field not in here.own for field in organisation_form.own):
        return done(
            f"{url}/change", "已登记。请补充填写该组织要求的以下内容。",
            "Record saved. This organisation also needs the details below.",
        )  # fmt: skip
    return done(url, "已登记。", "Record saved.")


def _take(form: Form, kind: Kind, key: str, context: Any) -> Any:
    steps = _of_office(kind.steps)
    values = form.load(schemas.taking(kind, steps))
    return take(chosen(steps, values), key, values, kind=kind, by=current(), context=context)


def _onward(kind: Kind, href: str, key: str, by: Identity, context: Any) -> Response:
    """Redirect after a decision: to the next pending case, or to the list if there is none."""
    if not kind.waits:
        return done(
            f"{href}/{key}", "已办理，记录保留。", "Status updated. The record has been kept."
        )
    pending = reading.within(kind, kind.first, None, 1, by=by, context=context)["items"]
    message = _NEXT if pending else _NONE_LEFT
    url = f"{href}/{kind.id_of(pending[0])}" if pending else href
    return done(url, f"已处理。{message.zh}", f"Decision saved. {message.en}")


def _of_office(steps: Iterable[Step]) -> list[Step]:
    """Return the steps for staff, leaving out those that only the case's owner may take."""
    return [step for step in steps if step.role != HERSELF]


def _offered(kind: Kind, record: Record, by: Identity, context: Any) -> tuple[list[Step], str]:
    """Return the steps the caller may take now and, if there are none, any reason to show."""
    allowed, reason = [], ""
    for step in _of_office(kind.from_here(kind.state_of(record))):
        try:
            must_be_hers(step, record, kind=kind, by=by, context=context)
            allowed.append(step)
        except OutOfScope:
            continue
        except Refusal as error:
            reason = error.text(language())
    return allowed, "" if allowed else reason
