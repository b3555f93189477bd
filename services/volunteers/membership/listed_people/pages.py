"""The three tables in which a coordinator settles entries, ages and ID numbers for many people."""

from collections.abc import Callable
from functools import partial

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.people.operations import log_list_access
from services.volunteers.membership.listed_people import operations
from services.volunteers.membership.listed_people.domain import MAX_PEOPLE
from services.volunteers.membership.listed_people.schemas import ChosenPeople
from services.volunteers.membership.listed_people.views import Lack, list_people
from shared.office.listed_people import ADULTS_URL, CONFIRM_URL, ID_NUMBERS_URL
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.notices import Undo
from shared.pages.return_urls import safe_local_url
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.problems import language

WITHDRAW_URL = f"{ADULTS_URL}/withdraw"
_PEOPLE_URL = "/office/people"
_NUMBER_FIELD = "number_"
_PAGES: dict[Lack, tuple[str, Bilingual]] = {
    "confirmation": ("entries", Bilingual("确认现场登记", "Confirm on-site entries")),
    "age": ("adults", Bilingual("确认已成年", "Confirm adults")),
    "identity": ("id_numbers", Bilingual("补填证件号码", "Add ID numbers")),
}


def pages(context: Context) -> Pages:
    routes = Pages("listed_people", __name__)

    @routes.route(CONFIRM_URL, methods=["GET", "POST"])
    @allow("coordinator")
    def confirm_entries() -> Response:
        form = Form()
        if form.sent and (ids := _apply(form, operations.confirm_entries, context)):
            zh = f"已确认 {len(ids)} 人。"
            en = f"People confirmed: {len(ids)}."
            return done(request.form.get("then") or CONFIRM_URL, zh, en)
        return _render("confirmation", form, context)

    @routes.route(ADULTS_URL, methods=["GET", "POST"])
    @allow("coordinator")
    def state_adults() -> Response:
        form = Form()
        if form.sent and (ids := _apply(form, operations.state_adults, context)):
            undo = Undo(WITHDRAW_URL, {"volunteer_id": " ".join(ids)})
            zh = f"已确认 {len(ids)} 人已成年。"
            en = f"Confirmed as adults: {len(ids)}."
            then = request.args.get("then")
            url = safe_local_url(then) if then else ADULTS_URL
            return done(url, zh, en, undo=undo)
        return _render("age", form, context)

    @routes.post(WITHDRAW_URL)
    @allow("coordinator")
    def withdraw_adults() -> Response:
        form = Form()
        if _apply(form, operations.withdraw_adults, context):
            return done(ADULTS_URL, "已撤销成年确认。", "The statement was withdrawn.")
        return _render("age", form, context)

    @routes.route(ID_NUMBERS_URL, methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def add_id_numbers() -> Response:
        form = Form()
        saved = _save_numbers(form, context) if form.sent else 0
        if saved and form.status == 200:
            zh = f"已保存 {saved} 人的证件号码。"
            en = f"ID numbers saved: {saved}."
            return done(ID_NUMBERS_URL, zh, en)
        return _render("identity", form, context, saved)

    return routes


def _apply(form: Form, operation: Callable[..., None], context: Context) -> list[str]:
    """Run the operation on the ticked people and return their ids, or none if it was refused."""
    # Checkboxes send one id each, while the Undo button sends all in one value, with spaces.
    ids = [*dict.fromkeys(" ".join(request.form.getlist("volunteer_id")).split())]
    if not ids:
        form.status = 422
        form.trouble = t("请至少勾选一人。", "Tick at least one person.")
        return []

    def run() -> None:
        body = ChosenPeople().load({"volunteer_ids": ids})
        operation(**body, actor=current(), context=context)

    return ids if form.attempt(run) else []


def _save_numbers(form: Form, context: Context) -> int:
    """Save each ID number separately, and return how many were saved.

    The page never shows a typed number again, so one bad row must not discard the others.
    """
    numbers = {
        name: text.strip()
        for name, text in request.form.items()
        if name.startswith(_NUMBER_FIELD) and text.strip()
    }
    if not 0 < len(numbers) <= MAX_PEOPLE:
        zh = f"请填写1至{MAX_PEOPLE}个号码。"
        en = f"Enter between 1 and {MAX_PEOPLE} numbers."
        form.status = 422
        form.trouble = t(zh, en)
        return 0
    add = partial(operations.add_id_number, actor=current(), context=context)
    for name, number in numbers.items():
        try:
            add(name.removeprefix(_NUMBER_FIELD), number)
        except Refusal as refusal:
            form.wrong(name, refusal.text(language()))
    return len(numbers) - len(form.errors)


def _render(lack: Lack, form: Form, context: Context, saved: int = 0) -> Response:
    template, title = _PAGES[lack]
    cursor = request.args.get("cursor")
    then = request.args.get("then")
    rows, next_cursor = list_people(lack, cursor, current(), context)
    if rows:
        log_list_access([row.volunteer_id for row in rows], actor=current(), context=context)
    form.error_labels = {_NUMBER_FIELD + row.volunteer_id: row.name for row in rows}
    back = (safe_local_url(then), t("返回", "Back")) if then else None
    return show(
        f"listed_people/{template}.html",
        title=str(title),
        status=form.status,
        back=back or (_PEOPLE_URL, t("志愿者", "Volunteers")),
        form=form,
        rows=rows,
        saved=saved,
        cursor=cursor,
        next_cursor=next_cursor,
    )
