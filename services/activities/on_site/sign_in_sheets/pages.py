"""Pages to print a sign-in sheet and enter the completed sheet.

In the entry form, ``signed`` holds the ticked sign-ups and ``more`` the names that were added by
hand. ``in.<key>`` and ``out.<key>`` are one line's times, by default ``usual.in`` and
``usual.out``. The outcomes come in the same order: the ticked lines first, then the added names.

A line's key is its sign-up id, or "more0", "more1" and so on. Added names take two steps. The first
POST has ``more`` and ``?preview``, and saves nothing. The page then replaces the text area with a
row per name, which ``read_people`` reads from the second POST. Without added names, the first POST
saves.
"""

from datetime import datetime, timedelta
from functools import partial
from zoneinfo import ZoneInfo

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.on_site.add_people.pages import (
    PeopleList,
    build_rows,
    read_people,
)
from services.activities.on_site.sign_in_sheets.operations import (
    RecordSignInSheet,
    SheetLine,
    print_sheet,
    record_sign_in_sheet,
)
from services.activities.on_site.sign_in_sheets.views import (
    BLANK_LINES,
    format_shift_times,
    printed_name,
    sheet_pdf,
    signature_note,
)
from services.activities.on_site.sign_in_sheets.web import pdf_response
from services.activities.store import Store
from shared.json_types import JsonDict
from shared.pages import Form, Pages, show, t
from shared.parsing.times_of_day import parse_time_of_day
from shared.refusal import Invalid
from shared.web import allow, current
from shared.web.problems import language

_DAY = timedelta(days=1)
_LATE_DEPARTURE = timedelta(hours=2)


class NotATime(Invalid):
    zh = "时间无效，请按 09:05 的格式填写。"
    en = "Enter a time in the format 09:05."


class NobodyTicked(Invalid):
    zh = "请先勾选已签到的人员。"
    en = "Select the people who signed the sheet."


def pages(context: Context) -> Pages:
    """Build the pages. A person in charge needs no role for the sheet."""
    routes = Pages("papers_pages", __name__)

    @routes.get("/onsite/<string:shift_id>/sheet.pdf")
    @allow("volunteer")
    def download_sheet(shift_id: str) -> Response:
        sheet_data = print_sheet(shift_id, current(), context=context)
        return pdf_response(
            sheet_pdf(sheet_data, language(), context.zone),
            f"签到表-{sheet_data['title']}",
            "sheet",
        )

    @routes.get("/onsite/<string:shift_id>/sheet")
    @allow("volunteer")
    def show_sheet(shift_id: str) -> Response:
        """Show the sign-in sheet as a printable web page."""
        sheet = print_sheet(shift_id, current(), context=context)
        return show(
            "sign_in_sheets/print.html",
            title=t("签到表", "Sign-in sheet"),
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            sheet=sheet,
            times=format_shift_times(sheet, context.zone),
            printed_name=partial(printed_name, language=language()),
            signature_note=partial(signature_note, language=language()),
            blank=range(BLANK_LINES),
        )

    store = context.store

    @routes.route("/onsite/<string:shift_id>/paper", methods=["GET", "POST"])
    @allow("volunteer")
    def enter_completed_sheet(shift_id: str) -> Response:
        """Enter a completed sheet: who signed, and any times that differ from the defaults."""
        form = Form()
        pasted = PeopleList()
        is_preview = False
        get_managed_activity_by_shift(shift_id, current(), store)

        def submit() -> list[LineOutcome]:
            nonlocal pasted, is_preview
            pasted = read_people("more")
            is_preview = "preview" in request.args and bool(pasted.people)
            lines = _read_sheet_rows(
                form, pasted.people, _find_shift(shift_id, store), context.zone
            )
            # In the second step, the organiser may skip every row.
            if not lines and "more" in request.form:
                raise NobodyTicked(field="signed")
            return record_sign_in_sheet(
                RecordSignInSheet(shift_id, lines, current(), is_preview), context=context
            )

        succeeded = form.sent and form.attempt(submit)
        entries: list[LineOutcome] = form.result or []
        ticked = form.list("signed")
        # A refused first submission returns to the text area, to be previewed next time.
        people = pasted.people if succeeded or "more" not in request.form else []
        rows = build_rows(people, entries[len(ticked) :], context)
        # Opening this form must not count as the printing that entering a sheet requires.
        sheet = print_sheet(shift_id, current(), context=context, printed=False)
        return show(
            "sign_in_sheets/entry.html",
            title=t("录入纸质签到表", "Enter sign-in sheet"),
            status=form.status,
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            sheet=sheet,
            roles=[
                (role["role_id"], role["name"])
                for role in _find_shift(shift_id, store).get("roles", ())
            ],
            form=form,
            number=sum(entry.status in ("done", "repeated") for entry in entries),
            errors=[
                (form.value(f"name.{key}"), entry.refusal.text(language()))
                for key, entry in zip(ticked, entries, strict=False)
                if entry.refusal
            ],
            open_rows=[row for row in rows if is_preview or not row.is_accepted],
            ignored=pasted.ignored,
            is_preview=is_preview,
            is_saved=succeeded and not is_preview,
        )

    return routes


def _find_shift(shift_id: str, store: Store) -> JsonDict:
    activity = store.activities.get_by_shift(shift_id) or {"shifts": []}
    matches = [shift for shift in activity["shifts"] if shift["shift_id"] == shift_id]
    return dict(matches[0]) if matches else {"start": None}


def _read_sheet_rows(
    form: Form, people: list[PersonLine], shift: JsonDict, zone: ZoneInfo
) -> list[SheetLine]:
    """Read the ticked lines, then those written below the list. Raises NotATime."""
    defaults = {name: form.value(f"usual.{name}") for name in ("in", "out")}

    def times(key: str) -> JsonDict:
        check_in, check_out = (
            form.value(f"{direction}.{key}") or defaults[direction] for direction in ("in", "out")
        )
        came_at = _parse_time(check_in, shift["start"], zone, f"in.{key}")
        if came_at is None:
            raise NotATime(field=f"in.{key}")
        left_at = _parse_time(check_out, came_at, zone, f"out.{key}")
        # After 8:00, the nearest 21:00 is on the day before. If the shift lasts until about 21:00,
        # the later one is meant. Otherwise it is a typing error, which is refused.
        if left_at and left_at <= came_at and left_at + _DAY <= shift["end"] + _LATE_DEPARTURE:
            left_at += _DAY
        return {"came_at": came_at, "left_at": left_at}

    role_id = form.value("role_id") or None
    return [
        *(SheetLine(**times(key), sign_up_id=key) for key in form.list("signed")),
        *(
            SheetLine(**times(f"more{index}"), person=person, role_id=role_id)
            for index, person in enumerate(people)
        ),
    ]


def _parse_time(text: str, after: datetime, zone: ZoneInfo, field: str) -> datetime | None:
    """Parse a time of day as the instant nearest to ``after``, since shifts can span midnight."""
    if not text.strip():
        return None
    clock = parse_time_of_day(text)
    if clock is None:
        raise NotATime(field=field)
    same_day = datetime.combine(after.astimezone(zone).date(), clock, zone)
    days = (timedelta(days=offset) for offset in (-1, 0, 1))
    return min(
        (same_day + candidate for candidate in days), key=lambda candidate: abs(candidate - after)
    )
