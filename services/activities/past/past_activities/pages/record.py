"""The one form for what has taken place (补录): a new activity, or the people of a past shift.

Staff paste a list of names, and must see whom those match before anything is saved, so a new list
first shows the form again. With ``do=check`` the form only looks up the names. With ``do=verify`` a
new activity is validated but not saved.

The *host* is the organisation that held the activity. A *twin* is another of its activities with
the same title and time. It counts as a duplicate unless it has different results.
"""

from datetime import timedelta
from functools import partial
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request
from marshmallow import ValidationError

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.publishing.pages import options as form_options
from services.activities.core.publishing.pages.related_work import related_work
from services.activities.past.back_entries.domain.lines import list_service_roles
from services.activities.past.back_entries.operations.sheets import Sheet, open_shift
from services.activities.past.back_entries.operations.submission import NewActivity, PreparedBatch
from services.activities.past.back_entries.operations.trainees import is_training_session
from services.activities.past.back_entries.pages.sheet_form import (
    PASTED,
    SheetForm,
    describe_result,
    send_photos_to_hours,
)
from services.activities.past.back_entries.pages.sheet_view import SheetView
from services.activities.past.past_activities.operations import LogPastActivity, PastActivity
from services.activities.past.past_activities.pages import activity_form
from services.activities.past.past_activities.pages.people_form import People, PeopleForm
from services.activities.past.past_activities.pages.proposals import Proposals, apply_proposals
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.office.back_entry_links import PHOTOS_URL, RECORD_URL, TRAINING_URL
from shared.pages import Pages, done, show, t
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.problems import language

_LOOK_BACK = timedelta(days=62)
_MAX_ACTIVITIES = 200
_UNFOLDED_SHIFTS = 10


class _Draft(NamedTuple):
    """A new activity whose fields are valid, before its people are read."""

    message: LogPastActivity
    past: PastActivity
    has_twin: bool
    duplicate: Activity | None


def pages(context: Context) -> Pages:
    routes = Pages("held", __name__)

    @routes.route(RECORD_URL, methods=["GET", "POST"])
    @allow("organiser")
    def log_activity() -> Response:
        """Serve the form for a new activity or, with ``?shift_id=``, for that past shift.

        An empty ``shift_id`` lists the shifts to choose from. ``?number=`` is a volunteer to add.
        ``?training=on`` ticks the box that makes a new activity a training session.
        """
        # Without JavaScript, photos of the paper sheet arrive here. A redirect sends them to the
        # hours service, which stores them and sends the form back.
        if upload := send_photos_to_hours():
            return upload
        if "shift_id" not in request.args:
            return _log_new_activity(context)
        if shift_id := request.args["shift_id"]:
            return _add_to_shift(shift_id, context)
        return _choose_shift(context)

    return routes


def _log_new_activity(context: Context) -> Response:
    is_from_start_now = request.args.get("from") == "now" and request.method == "POST"
    if is_from_start_now:
        form = PeopleForm(context, activity_form.values_from_start_now(context))
        form.sent = False  # the "Start now" form's POST only pre-fills this one
    elif request.method == "POST":
        form = PeopleForm(context)
    else:
        form = PeopleForm(context, activity_form.default_values(context))
    proposals = apply_proposals(form, context.today)
    draft: _Draft | None = None
    # Staff must see a value that the heading has just filled in before it is saved.
    is_submitted = form.sent and form.value("do") != "check" and not proposals.has_changed_fields
    if is_submitted and form.attempt(lambda: _read_draft(form, context)):
        draft = form.result
    duplicate = draft.duplicate if draft else None
    if duplicate:
        _report_duplicate(form)

    people = None
    if draft and not duplicate:
        activity = draft.past.activity
        people = form.read_people(activity, activity["shifts"][0])  # it has only one shift
        if not people.needs_review and form.attempt(partial(_save_activity, form, draft, people)):
            response: Response = form.result
            return response
    if host := _find_host(form, context):
        # The shift id is empty, since the activity does not exist yet.
        form.preview(people or form.read_people(host, None), host, "")
    return _show_activity_form(form, host, proposals, duplicate, is_from_start_now, context)


def _find_host(form: SheetForm, context: Context) -> Activity | None:
    """Return the part of the activity that is needed to find people, once its host is chosen."""
    organisation = context.store.replicas.organisation(form.value("organisation_id"))
    if organisation is None or not current().reaches("organiser", organisation["path"]):
        return None
    return {
        "_id": "",
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
    }


def _read_draft(form: PeopleForm, context: Context) -> _Draft:
    message = activity_form.read_activity(form, context)
    past = PastActivity(message, context)
    twins = [] if form.ticked("separate") else activity_form.list_twins(message, context)
    duplicate = next((row for row in twins if row.get("results") in (None, message.results)), None)
    return _Draft(message, past, bool(twins), duplicate)


def _report_duplicate(form: PeopleForm) -> None:
    form.error_labels["separate"] = t("可能重复", "Possible duplicate")
    form.wrong(
        "separate",
        t(
            "本单位同一时间已有同名活动，可能已有人记录过。如确是另一场，请勾选后再保存。",
            "This organisation already has an activity with this title at this time. "
            "If yours is a separate one, tick the box and save again.",
        ),
    )


def _save_activity(form: PeopleForm, draft: _Draft, people: People) -> Response:
    """Check the people and save the activity with them. Raises ValidationError or a refusal."""
    message = draft.message
    past = draft.past
    past.trainees = form.check_trainees(people, past.activity)
    if message.is_training and not (past.trainees or form.problems or message.results["guests"]):
        text = t(
            "请粘贴学员名单，或在这里填写参训人数。",
            "Paste the list of trainees, or enter their number here.",
        )
        raise ValidationError({"guests": [text]})
    # The script asks to verify only a form that has photos, and leaves their files out.
    is_verifying = form.value("do") == "verify"
    new_activity = NewActivity(past.activity, past.insert, bool(message.photos) or is_verifying)
    has_batch = people.volunteers or form.has_lines
    prepared = form.prepare(new_activity, people.volunteers) if has_batch else None
    if is_verifying:
        return Response(status=204)
    return _store_activity(form, past, prepared, draft.has_twin)


def _store_activity(
    form: PeopleForm, past: PastActivity, prepared: PreparedBatch | None, has_twin: bool
) -> Response:
    zh = "已补录，并计入台账和总结。"
    en = "Activity logged and included in registers and reports."
    if past.trainees:
        trainees_zh, trainees_en = _describe_trainees(len(past.trainees.people))
        zh += trainees_zh
        en += f" {trainees_en}"
    if prepared:
        # Photos are too large for the transaction, in which ``submit`` also inserts the activity.
        past.stage_photos()
        batch = form.submit(prepared)
        url = f"{RECORD_URL}?shift_id={batch['shift_ids'][0]}"
        result_zh, result_en = describe_result(batch)
        zh += result_zh
        en += f" {result_en}"
    else:
        url = f"/organise/{past.store_alone()['_id']}/archive"
    if past.trainees:
        past.trainees.remember()
    if has_twin:
        zh += "注意：同一时间还有一场同名活动，数字不同。如是同一场，请作废其中一条。"
        en += (
            " Another activity has the same title and time but different results. If it is "
            "a duplicate, void one of them."
        )
    return done(url, zh, en)


def _describe_trainees(count: int) -> tuple[str, str]:
    return f"{count}名学员将获得培训记录。", f"Trainees who get a training record: {count}."


def _show_activity_form(
    form: PeopleForm,
    host: Activity | None,
    proposals: Proposals,
    duplicate: Activity | None,
    is_from_start_now: bool,
    context: Context,
) -> Response:
    by = current()
    store = context.store
    venues = form_options.list_venues(by, "", store)
    is_for_training = bool(request.args.get("training"))
    view = SheetView(None, form, context)
    path = host["organisation_path"] if host else ""
    return show(
        "past_activities/form.html",
        title=t("登记培训", "Record training")
        if is_for_training
        else t("补录活动", "Log a past activity"),
        status=form.status,
        back=("/organise", t("活动", "Activities")),
        form=form,
        view=view,
        proposals=proposals,
        duplicate=duplicate,
        url=TRAINING_URL if is_for_training else RECORD_URL,
        photos_url=PHOTOS_URL,
        decides_alone=bool(path) and is_alone(by, path, context, for_others=True),
        own_wait=view.describe_own_wait(path) if path else "",
        is_from_start_now=is_from_start_now,
        asks_for_review=form.sent and not form.trouble and not form.errors,
        field_definitions=FIELDS_BY_NAME,
        organisations=form_options.organisation_options(by, store),
        work=related_work(form, context, is_new=True, day_field="day"),
        venues=form_options.venue_options(venues, store),
        kinds=store.organiser_queries.kinds(by.paths("organiser")),
    )


def _add_to_shift(shift_id: str, context: Context) -> Response:
    sheet = open_shift(shift_id, current(), context=context)
    [row] = sheet.shifts
    number = request.args.get("number", "")[:40]
    allows_training = is_training_session(row.activity) and row.refusal is None
    values = {PASTED: number, "training": "" if number else "on"}
    form = PeopleForm(context, values, allows_training=allows_training)
    if form.sent:
        form.read_sheet(sheet, [shift_id])
    people = form.read_people(row.activity, row.shift)
    is_submitted = form.sent and form.value("do") != "check" and not people.needs_review
    if is_submitted and form.attempt(lambda: _save_people(form, people, row.activity, context)):
        return done(f"{RECORD_URL}?shift_id={shift_id}", *form.result)
    form.preview(people, row.activity, shift_id)
    return _show_shift(sheet, form, number, context)


def _save_people(
    form: PeopleForm, people: People, activity: Activity, context: Context
) -> tuple[str, str]:
    """Store the batch and the trainees in one transaction, and return the confirmation."""
    trainees = form.check_trainees(people, activity)
    if trainees is None:
        return describe_result(form.submit(form.prepare(pasted=people.volunteers)))
    zh, en = _describe_trainees(len(trainees.people))
    if people.volunteers or form.has_lines:
        batch = form.submit(form.prepare(NewActivity(activity, trainees.insert), people.volunteers))
        batch_zh, batch_en = describe_result(batch)
        zh += batch_zh
        en += f" {batch_en}"
    else:
        context.store.transaction(trainees.insert)
    trainees.remember()
    return zh, en


def _show_shift(sheet: Sheet, form: PeopleForm, number: str, context: Context) -> Response:
    [row] = sheet.shifts
    activity = row.activity
    query = {"shift_id": row.shift["shift_id"], **({"number": number} if number else {})}
    # Whoever comes to add one person must not confirm the whole roster by accident.
    view = SheetView(sheet, form, context, shows_open=not number)
    return show(
        "past_activities/shift.html",
        title=t("补录时长", "Record attendance"),
        status=form.status,
        back=(f"/organise/{activity['_id']}", activity["title"]),
        form=form,
        view=view,
        activity=activity,
        is_training_session=is_training_session(activity),
        shift=view.shifts[0],
        url=f"{RECORD_URL}?{urlencode(query)}",
        photos_url=PHOTOS_URL,
        obstacle=row.refusal.text(language()) if row.refusal else "",
        allows_back_entries=sheet.allows_back_entries,
        decides_alone=is_alone(current(), activity["organisation_path"], context, for_others=True),
        own_wait=view.describe_own_wait(activity["organisation_path"]),
        asks_for_review=form.sent and not form.trouble and not form.errors,
    )


def _choose_shift(context: Context) -> Response:
    now = context.clock()
    since = now - _LOOK_BACK
    activities = context.store.back_entries.list_recent_activities(
        current().paths("organiser"), since, now, _MAX_ACTIVITIES + 1
    )
    shifts = [
        (shift, activity["title"])
        for activity in activities
        for shift in activity["shifts"]
        if shift["cancelled"] is None and since <= shift["end"] <= now and list_service_roles(shift)
    ]
    shifts.sort(key=lambda pair: pair[0]["start"], reverse=True)
    number = request.args.get("number", "")[:40]
    return show(
        "past_activities/choose_shift.html",
        title=t("补录时长", "Record attendance"),
        back=("/organise", t("活动", "Activities")),
        url=RECORD_URL,
        kept={"number": number} if number else {},
        shifts=shifts,
        shown=_UNFOLDED_SHIFTS,
        is_whole=len(activities) <= _MAX_ACTIVITIES,
    )
