"""The list of duties, and the form that creates or edits one.

The list also shows weekly series, which are ordinary activities that were repeated.
"""

from datetime import date, datetime
from typing import Any

from flask import Response, make_response, redirect, request
from werkzeug.datastructures import MultiDict

from services.activities.context import Context
from services.activities.core.impacts.pages import save_or_ask
from services.activities.core.programme.domain.records import Activity
from services.activities.core.publishing.pages.options import (
    list_venues,
    organisation_options,
    venue_options,
)
from services.activities.core.publishing.pages.related_work import related_work
from services.activities.core.publishing.pages.will_count import FormKind, describe_count
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import Duty
from services.activities.staffing.duties.operations import duties
from services.activities.staffing.duties.pages import labels
from services.activities.staffing.duties.pages.edit_form import (
    ChangeDayForm,
    list_change_days,
    read_change_day,
    select_changes,
)
from shared.impacts.domain import Consent
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.people.directory import Directory
from shared.time.periods import reported_month
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_LAST_DAYS = 7  # in a month's last days, an office plans the next


def pages(context: Context) -> Pages:
    routes = Pages("duties", __name__, url_prefix=labels.PREFIX)

    @routes.get("")
    @allow("organiser")
    def list_duties() -> Response:
        store = context.store.duties
        paths = current().paths("organiser")
        today = context.today
        # Each row is (the duty with today's settings, the phrases that describe it).
        rows = [
            (settings_on(duty, today), _describe_for_list(duty, today))
            for duty in store.list_within(paths)
        ]
        # "9999" sorts after every ISO date, and stands for no end.
        ended = [row for row in rows if (row[0]["ends_on"] or "9999") < today.isoformat()]
        current_rows = [row for row in rows if row not in ended]
        if len(current_rows) == 1 and (url := _find_page(current_rows[0][0], today)):
            return make_response(redirect(url))
        return show(
            "duties/list.html",
            title=t("值班", "Standing duties"),
            duties=current_rows,
            ended=ended,
            series=[
                (activity, _find_next_start(activity, context.clock()))
                for activity in store.list_series(paths, context.clock())
            ],
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("organiser")
    def create_duty() -> Response:
        organisations = organisation_options(current(), context.store)
        # The options are (id, name). A single one is chosen in advance.
        only = {"organisation_id": organisations[0][0]} if len(organisations) == 1 else {}
        form = Form({"times": [{"start": "09:00", "end": "11:30"}], "places": 2, **only})

        def submit() -> Duty:
            fields = _load(form, schemas.NewDuty(), context)
            return duties.create_duty(fields, current(), context=context)

        if form.sent and form.attempt(submit):
            url = labels.month_url(form.result["_id"], _month_to_fill(form.result, context.today))
            return done(
                url,
                "值班已建立，请在月历中安排人员。",
                "Duty created. Now put people on its shifts.",
            )
        return _show_form(form, t("新建值班", "New duty"), None, organisations, context)

    @routes.route("/<string:duty_id>/edit", methods=["GET", "POST"])
    @allow("organiser")
    def edit_duty(duty_id: str) -> Response:
        lock_for_edit(duty_id)
        duty = duties.get_duty(duty_id, current(), context)
        month = labels.chosen_month(context)
        shown_day = max(month, context.today)
        shown = settings_on(duty, shown_day)
        person = context.store.people.get(duty["person_in_charge_id"])
        in_charge = f"{person['name']} {person['number']}" if person else ""
        form = EditForm({**shown, "person_in_charge_id": in_charge}, record=duty)
        # "From when?" is not stored, so it stays out of EditForm's check for concurrent edits.
        timing = Form({"applies": month.isoformat() if month > context.today else ""})
        timing.errors = form.errors

        def read_from_day() -> date:
            return read_change_day(form.load(ChangeDayForm()), context.today)

        def save(consent: Consent) -> None:
            loaded = _load(form, schemas.DutyInput(), context, unchanged=in_charge)
            from_day = read_from_day()
            # If no field was edited, compare with the settings of the chosen day. Saving June's
            # form "from today" thus applies June's settings from today.
            seen_day = shown_day if select_changes(loaded, shown) else from_day
            changes = select_changes(loaded, settings_on(duty, seen_day))
            days = {"from_day": from_day, "seen_day": seen_day}
            duties.change_duty(duty_id, changes, current(), consent, context=context, **days)

        url = labels.month_url(duty_id, month)
        # An edit that affects volunteers is not saved at first. The form comes back with a
        # ``summary`` of the effects, and confirming that supplies the ``consent``.
        is_saved, summary = save_or_ask(form, save, context)
        if is_saved:
            return done(url, "值班已保存。", "The duty has been saved.")
        return _show_form(
            form,
            t("修改值班", "Edit duty"),
            shown,
            [],
            context,
            back=(url, shown["title"]),
            summary=summary,
            from_day=read_from_day() if summary else None,
            timing=timing,
            change_days=list_change_days(month, context.today),
            later_changes=labels.describe_changes(duty, shown_day, context.today),
        )

    return routes


def _find_page(duty: Duty, today: date) -> str | None:
    """Return the duty's page that ``?open=`` names, as the search for 换班 or 签到表 does."""
    urls = {
        "rota": labels.month_url(duty["_id"], today),
        "sign-in-sheet": labels.sign_in_sheet_url(duty["_id"], _month_to_fill(duty, today)),
        "attendance": labels.attendance_url(duty["_id"], reported_month(today)),
    }
    return urls.get(request.args.get("open", ""))


def _describe_for_list(duty: Duty, today: date) -> list[str]:
    # The duty's own page has its usual settings; a row has room only for the others.
    usual = (t("长期", "No end date"), t("节假日不值班", "Not on holidays"))
    facts = [fact for fact in labels.describe_duty(duty, today, today) if fact not in usual]
    return facts + labels.describe_changes(duty, today, today)


def _find_next_start(activity: Activity, now: datetime) -> datetime:
    held = (shift for shift in activity["shifts"] if shift["cancelled"] is None)
    return min(shift["start"] for shift in held if shift["end"] > now)


def _month_to_fill(duty: Duty, today: date) -> date:
    """Return a day of the month to open after the duty is created."""
    first = max(today, date.fromisoformat(duty["starts_on"]))
    following = pattern.add_months(first, 1)
    goes_on = (duty["ends_on"] or "9999") >= following.isoformat()
    return following if goes_on and (following - first).days <= _LAST_DAYS else first


def _load(
    form: Form, schema: schemas.DutyInput, context: Context, unchanged: str = ""
) -> dict[str, Any]:
    """Load the form without its blank times, and look up the person in charge by the entered text.

    ``unchanged`` is the text that this field was shown with. If it comes back, it is left out.
    """
    values = MultiDict(form.submitted)
    in_charge = values.pop("person_in_charge_id", "").strip()
    body = form_to_json(schema, values)
    body["times"] = [time for time in body.get("times", ()) if time]
    if in_charge not in ("", unchanged):
        directory = Directory(
            context.store.people.rows, current().paths("organiser"), context.today
        )
        body["person_in_charge_id"] = directory.require(in_charge, "person_in_charge_id")["_id"]
    fields: dict[str, Any] = schema.load(body)
    return fields


def _show_form(
    form: Form,
    title: str,
    duty: Duty | None,
    organisations: list[tuple[str, str]],
    context: Context,
    **more: Any,
) -> Response:
    venues = list_venues(current(), (duty or {}).get("place_id") or "", context.store)
    work = related_work(
        form, context, is_new=duty is None, day_field="starts_on", name="plan_item_id"
    )
    return show(
        "duties/form.html",
        title=title,
        figures=describe_count(FormKind.DUTY, form.value),
        status=form.status,
        form=form,
        duty=duty,
        organisations=organisations,
        work=work,
        venues=venue_options(venues, context.store),
        weekdays=labels.weekday_options(),
        max_times=pattern.MAX_TIMES,
        **more,
    )
