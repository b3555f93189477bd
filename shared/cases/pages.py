"""The pages of a kind in the office: a list, one with the steps that can be taken, a new one."""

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
    """Those under /office/<path>, or ``under`` another word. ``beside``: lists of the same
    matter, or what else belongs to this one, and their titles, by path; ``new``: the address where
    one is filed, if another page does it."""
    href = f"/{under}/{path}"
    made = Pages(f"{under}_{path.replace('/', '_')}", __name__, url_prefix=href)
    filed = kind.asked and kind.files != HERSELF
    lists = {f"/{under}/{key}": said for key, said in (beside or {}).items()}
    _add_list(made, kind, context, href, new or (f"{href}/new" if filed else ""), lists)
    _add_one(made, kind, context, href)
    if filed:
        _add_new(made, kind, context, href)
    if kind.lasts:
        add_change(made, kind, context, href)
    return made


def _add_list(
    made: Pages, kind: Kind, context: Any, href: str, new: str, beside: Mapping[str, Words]
) -> None:
    @made.get("")
    @allow(kind.reads)
    def listed() -> Response:
        by, asked = current(), request.args
        units = context.store.copies.choices(by.paths(kind.reads))
        where, state = asked.get("organisation_id"), asked.get("state")
        where = where if where in dict(units) else None
        state = state if state in (*kind.states, ALL) else kind.first
        found = reading.within(
            kind, None if state == ALL else state, asked.get("cursor") or None, _LINES,
            organisation_id=where, by=by, context=context,
        )  # fmt: skip
        names = Names(kind, found["items"], context)
        return show(
            "cases/list.html", title=t(*kind.title), about=t(*kind.about),
            units=units, form=Form({"state": state, "organisation_id": where or ""}),
            items=[_line(kind, one, names, href) for one in found["items"]],
            states=[(key, t(*said)) for key, said in {**kind.states, **_ALL}.items()],
            new=new if by.has(kind.files) else "",
            beside=[(key, t(*said)) for key, said in beside.items()],
            next_cursor=found["next_cursor"],
        )  # fmt: skip


def _line(kind: Kind, record: Record, names: Names, href: str) -> dict[str, Any]:
    """The first field heads it, the next ones follow."""
    shown = [one for one in kind.fields if one.kind not in ("id", "key")][:_SHOWN]
    head, *more = [short_of(one, value_of(record, one.kept), names) for one in shown]
    return {
        "head": head, "text": " · ".join(one for one in more if one), "at": record["at"],
        "state": state_of(kind, record), "href": f"{href}/{kind.id_of(record)}",
        "open": kind.waits and not kind.ended(kind.state_of(record)),
    }  # fmt: skip


def _add_one(made: Pages, kind: Kind, context: Any, href: str) -> None:
    @made.route("/<string:key>", methods=["GET", "POST"] if kind.steps else ["GET"])
    @allow(kind.reads)
    def one(key: str) -> Response:
        by = current()
        record = reading.one(kind, key, by=by, context=context)
        steps, why_not = _offered(kind, record, by, context)
        form = Form({"verdict": steps[0].to} if steps else {})
        if form.sent and form.attempt(lambda: _take(form, kind, key, context)):
            return _onward(kind, href, key, by, context)
        names = Names(kind, [record], context)
        return show(
            "cases/one.html", title=record.get("title") or t(*kind.title),
            back=(href, t(*kind.title)), form=form,
            more=kind.more(record, context) if kind.more else (),
            status=form.status, facts=facts_of(kind, record, names, context), why_not=why_not,
            outcome=outcome_of(kind, record, names), state=state_of(kind, record),
            verdicts=[(one.to, t(one.zh, one.en)) for one in steps],
            asked=[(one, options_of(one, kind.reads, by, context)) for one in asks_of(steps)],
            change=f"{href}/{key}/change" if may_change(kind, record, by, context) else "",
        )  # fmt: skip


def _add_new(made: Pages, kind: Kind, context: Any, href: str) -> None:
    @made.route("/new", methods=["GET", "POST"])
    @allow(kind.files)
    def new() -> Response:
        form = Form({one.name: request.args.get(one.name, "")[:40] for one in kind.asked})
        here = form_of(kind, current().paths(kind.files), context)
        asked = here.asked(kind.asked)
        if form.sent and form.attempt(lambda: filing(form, kind, here, context)):
            return _filed(kind, form.result, here, href, context)
        return show(
            "cases/new.html", title=t(*kind.title), back=(href, t(*kind.title)), form=form,
            status=form.status, about=t(*kind.about),
            asked=[(one, options_of(one, kind.files, current(), context)) for one in asked],
        )  # fmt: skip


def _filed(kind: Kind, record: Record, here: OfficeForm, href: str, context: Any) -> Response:
    """On to its page; where it belongs, more may be asked than ``here``."""
    where = f"{href}/{kind.id_of(record)}"
    there = form_at(kind, place_of(kind, record, context), context)
    if kind.lasts and any(one not in here.own for one in there.own):
        return done(
            f"{where}/change", "已登记。请补充填写该组织要求的以下内容。",
            "Record saved. This organisation also needs the details below.",
        )  # fmt: skip
    return done(where, "已登记。", "Record saved.")


def _take(form: Form, kind: Kind, key: str, context: Any) -> Any:
    steps = _of_office(kind.steps)
    typed = form.load(schemas.taking(kind, steps))
    return take(chosen(steps, typed), key, typed, kind=kind, by=current(), context=context)


def _onward(kind: Kind, href: str, key: str, by: Identity, context: Any) -> Response:
    """On to the next that waits, or back to the list where none does."""
    if not kind.waits:
        return done(
            f"{href}/{key}", "已办理，记录保留。", "Status updated. The record has been kept."
        )
    rest = reading.within(kind, kind.first, None, 1, by=by, context=context)["items"]
    said = _NEXT if rest else _NONE_LEFT
    where = f"{href}/{kind.id_of(rest[0])}" if rest else href
    return done(where, f"已处理。{said.zh}", f"Decision saved. {said.en}")


def _of_office(steps: Iterable[Step]) -> list[Step]:
    """What is hers to take she takes elsewhere."""
    return [one for one in steps if one.role != HERSELF]


def _offered(kind: Kind, record: Record, by: Identity, context: Any) -> tuple[list[Step], str]:
    """The steps this person may take now; why she may not, where others of her role may."""
    found, why = [], ""
    for step in _of_office(kind.from_here(kind.state_of(record))):
        try:
            must_be_hers(step, record, kind=kind, by=by, context=context)
            found.append(step)
        except OutOfScope:
            continue
        except Refusal as no:
            why = no.text(language())
    return found, "" if found else why
