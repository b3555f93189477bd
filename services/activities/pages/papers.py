"""Paper: the sheet to sign, typing it back in, and the poster with the way to share."""

from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from flask import Response, request

from services.activities.context import Context
from services.activities.http.papers import pdf
from services.activities.operations.oversee_activity import overseen
from services.activities.operations.presence.admission import Entered, Person
from services.activities.operations.presence.type_sheet import (
    MOST_ROWS,
    Signed,
    TypeSheet,
    type_sheet,
)
from services.activities.operations.rosters.print_sheet import print_sheet
from services.activities.pages.people_list import PeopleList, build_rows, read_people
from services.activities.store import Store
from services.activities.views import activities as views
from services.activities.views.papers import BLANK_LINES, poster_pdf, sheet_pdf
from shared.pages import Form, Pages, show, t
from shared.refusal import Invalid
from shared.web import allow, current, current_or_none
from shared.web.problems import language

Plain = dict[str, Any]


class NotATime(Invalid):
    zh = "时间无效，请按 09:05 的格式填写。"
    en = "This is no time. Write it as 09:05."


class NobodyTicked(Invalid):
    zh = "请先勾选签了到的人。"
    en = "Tick those who signed."


def pages(context: Context) -> Pages:
    """Open to a person in charge without a role too; the poster to everybody."""
    routes = Pages("papers_pages", __name__)
    _printing(routes, context)
    _typing(routes, context)

    @routes.get("/activities/<string:activity_id>/poster.pdf")
    @allow("public")
    def poster(activity_id: str) -> Response:
        """A page for the notice board, with the QR code of the public page."""
        found = views.activity(activity_id, current_or_none(), store=context.store)
        url = f"{context.url}/activities/{activity_id}"
        file = poster_pdf(found, url, language(), now=context.clock(), context=context)
        return pdf(file, f"海报-{found['title']}", "poster")

    return routes


def _printing(routes: Pages, context: Context) -> None:
    @routes.get("/onsite/<string:shift_id>/sheet.pdf")
    @allow("volunteer")
    def sheet(shift_id: str) -> Response:
        found = print_sheet(shift_id, current(), context=context)
        return pdf(sheet_pdf(found, language(), context.zone), f"签到表-{found['title']}", "sheet")

    @routes.get("/onsite/<string:shift_id>/sheet")
    @allow("volunteer")
    def view(shift_id: str) -> Response:
        """The same to be printed by the browser."""
        return show(
            "activities/print_sheet.html",
            title=t("签到表", "Attendance sheet"),
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            sheet=print_sheet(shift_id, current(), context=context),
            blank=range(BLANK_LINES),
        )


def _typing(routes: Pages, context: Context) -> None:
    store = context.store

    @routes.route("/onsite/<string:shift_id>/paper", methods=["GET", "POST"])
    @allow("volunteer")
    def paper(shift_id: str) -> Response:
        """The list as it was printed: tick who signed; times only where they differ."""
        form, pasted, is_preview = Form(), PeopleList(), False
        overseen(shift_id, current(), store)

        def submit() -> list[Entered]:
            nonlocal pasted, is_preview
            pasted = read_people("more")
            is_preview = "preview" in request.args and bool(pasted.people)
            lines = _signed(form, pasted.people, _shift(shift_id, store)["start"], context.zone)
            if not lines and "more" in request.form:
                raise NobodyTicked(field="signed")
            return type_sheet(TypeSheet(shift_id, lines, current(), is_preview), context=context)

        good = form.sent and form.attempt(submit)
        entries: list[Entered] = form.result or []
        ticked = form.list("signed")
        # A refused first submission returns to the text area, to be previewed next time.
        people = pasted.people if good or "more" not in request.form else []
        rows = build_rows(people, entries[len(ticked) :], context)
        sheet = print_sheet(shift_id, current(), context=context, printed=False)
        return show(
            "activities/paper.html",
            title=t("录入纸质签到表", "Type the sheet back in"),
            status=form.status,
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            sheet=sheet,
            roles=_shift(shift_id, store).get("roles", ()),
            form=form,
            number=sum(entry.word in ("done", "repeated") for entry in entries),
            wrong=[
                (form.value(f"name.{key}"), entry.refusal.text(language()))
                for key, entry in zip(ticked, entries, strict=False)
                if entry.refusal
            ],
            open_rows=[row for row in rows if is_preview or not row.is_accepted],
            ignored=pasted.ignored,
            is_preview=is_preview,
            good=good and not is_preview,
            most=MOST_ROWS,
        )


def _shift(shift_id: str, store: Store) -> Plain:
    activity = store.activities.of_shift(shift_id) or {"shifts": []}
    found = [one for one in activity["shifts"] if one["shift_id"] == shift_id]
    return found[0] if found else {"start": None}


def _signed(form: Form, people: list[Person], start: datetime, zone: ZoneInfo) -> list[Signed]:
    """Read the ticked lines, then those written below the list. Raises NotATime."""
    usual = {name: form.value(f"usual.{name}") for name in ("in", "out")}

    def times(key: str) -> Plain:
        came, left = (form.value(f"{way}.{key}") or usual[way] for way in ("in", "out"))
        came_at = _at(came, start, zone, f"in.{key}")
        if came_at is None:
            raise NotATime(field=f"in.{key}")
        return {"came_at": came_at, "left_at": _at(left, came_at, zone, f"out.{key}")}

    role_id = form.value("role_id") or None
    return [
        *(Signed(**times(key), sign_up_id=key) for key in form.list("signed")),
        *(
            Signed(**times(f"more{index}"), person=person, role_id=role_id)
            for index, person in enumerate(people)
        ),
    ]


def _at(text: str, after: datetime, zone: ZoneInfo, field: str) -> datetime | None:
    """A time of the clock on the wall, nearest to ``after``: a shift may last over midnight."""
    plain = text.strip().replace("：", ":").replace(".", ":")
    if not plain:
        return None
    if len(plain.partition(":")[2]) != 2:  # 9.5 may mean 09:05, 09:30 or 09:50
        raise NotATime(field=field)
    try:
        clock = datetime.strptime(plain, "%H:%M").time()  # noqa: DTZ007 (a time has no zone)
    except ValueError:
        raise NotATime(field=field) from None
    near = datetime.combine(after.astimezone(zone).date(), clock, zone)
    days = (timedelta(days=one) for one in (-1, 0, 1))
    return min((near + one for one in days), key=lambda one: abs(one - after))
