"""The page on which a batch of back-entries is reviewed, and the upload of its sheet's photos."""

from collections import Counter
from collections.abc import Callable
from operator import itemgetter
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, abort, make_response, redirect, request

from services.hours.context import Context
from services.hours.core.page_components.pages.statuses import BADGES
from services.hours.oversight.corrections.domain.batches import (
    has_only_moves,
    is_correction,
    is_from_sheet,
    proof_digest,
)
from services.hours.oversight.corrections.domain.refusals import ProofMissing
from services.hours.oversight.corrections.operations import batch_decisions, sheet_photos
from services.hours.oversight.corrections.operations.later_corrections import (
    CountedLine,
    list_credited,
    list_later_corrections,
)
from services.hours.oversight.corrections.operations.move_decisions import can_decide_moves
from services.hours.oversight.corrections.schemas import (
    BackEntryBatchApproval,
    DeclineBody,
    ReverseBody,
)
from services.hours.oversight.corrections.views.batches import BatchView, read_batch
from services.hours.oversight.corrections.views.files import read_batch_photo, read_uploaded_photo
from services.hours.oversight.corrections.web import (
    approve_from_input,
    as_download,
    review_lines,
)
from shared.ids import id_from
from shared.language.stored_texts import CORRECTED_REASON, FROM_ACTIVITY_PHOTOS
from shared.office.back_entry_links import (
    ARCHIVE_URL,
    BATCHES_URL,
    CORRECTION_URL,
    LIST_URL,
    NOT_HERE_PATH,
    PHOTOS_URL,
    RECORDED_URL,
)
from shared.office.waiting_period import describe_wait
from shared.pages import Bilingual, Form, Pages, answer, done, show, t
from shared.pages.return_urls import safe_local_url
from shared.refusal import Refusal
from shared.sole_decisions.waivers import find_wait_end
from shared.web import allow, current
from shared.web.problems import language


class PersonTotal(NamedTuple):
    name: str
    times: int
    minutes: int


def pages(context: Context) -> Pages:
    routes = Pages("office_batches", __name__, url_prefix=BATCHES_URL)

    @routes.route("/<string:batch_id>", methods=["GET", "POST"])
    @allow("organiser")
    def review_batch(batch_id: str) -> Response:
        form = Form()
        if form.sent:
            action = _ACTIONS.get(form.value("do")) or abort(400)
            if form.attempt(lambda: action(batch_id, form, context)):
                return done(f"{BATCHES_URL}/{batch_id}", form.result.zh, form.result.en)
        return _show(read_batch(batch_id, by=current(), context=context), form, context)

    @routes.get("/<string:batch_id>/photos/<int:number>")
    @allow("organiser")
    def download_photo(batch_id: str, number: int) -> Response:
        return as_download(read_batch_photo(batch_id, number, by=current(), store=context.store))

    return routes


def photo_pages(context: Context) -> Pages:
    """Build the routes through which the activities service's forms store a sheet's photos."""
    routes = Pages("sheet_photos", __name__, url_prefix=PHOTOS_URL)

    @routes.post("")
    @allow("organiser")
    def upload_photos() -> Response:
        """Store the photos, and return their ids as JSON.

        A form without JavaScript passes ``?then=URL`` instead. Status 307 then makes the browser
        post the form again to that URL, with the ids in the query string.
        """
        result = {"uploaded": "", "upload_error": ""}
        detail = ""
        try:
            ids = sheet_photos.upload_photos(_read_uploads(), by=current(), context=context)
            result["uploaded"] = ",".join(ids)
        except Refusal as refusal:
            result["upload_error"] = "1"
            detail = refusal.text(language())
        if "then" not in request.args:
            return answer({"photo_id": result["uploaded"], "error": detail}, 422 if detail else 200)
        url = safe_local_url(request.args["then"])
        separator = "&" if "?" in url else "?"
        return make_response(redirect(f"{url}{separator}{urlencode(result)}", 307))

    @routes.get("/<string:photo_id>")
    @allow("organiser")
    def download_own_photo(photo_id: str) -> Response:
        return as_download(read_uploaded_photo(photo_id, by=current(), store=context.store))

    return routes


def _read_uploads() -> list[bytes]:
    uploads = [file.read() for file in request.files.getlist("sheet") if file]
    if not uploads:
        raise ProofMissing(field="sheet")
    return uploads


def _approve(batch_id: str, form: Form, context: Context) -> Bilingual:
    batch = approve_from_input(batch_id, form.load(BackEntryBatchApproval()), context)
    if has_only_moves(batch):
        return Bilingual("已审核，活动时间已更正。", "The shift's new times are approved.")
    if is_correction(batch):
        return Bilingual(
            "已审核，时长已按通过的更正计算。", "The approved corrections are applied."
        )
    return Bilingual("已审核，通过的时长已计入。", "The approved hours are credited.")


def _decline(batch_id: str, form: Form, context: Context) -> Bilingual:
    reason = form.load(DeclineBody())["reason"]
    batch_decisions.decline_batch(batch_id, reason, by=current(), context=context)
    return Bilingual(
        "这批补录已驳回，系统会通知登记人。", "Rejected. The submitter will be notified."
    )


def _withdraw(batch_id: str, _: Form, context: Context) -> Bilingual:
    batch = batch_decisions.withdraw_batch(batch_id, by=current(), context=context)
    if is_correction(batch):
        return Bilingual(
            "更正已撤回，原记录不变。", "Correction withdrawn. The records are as before."
        )
    if context.store.back_entries.find(batch_id):  # submitted by itself, so no page has its marks
        return Bilingual("补录已撤回。", "Back-entry withdrawn.")
    return Bilingual(
        "补录已撤回。您勾选的出勤情况仍在“登记页”，修改后可以再次提交。",
        "Withdrawn. The attendance page has kept your marks, so you can change them and resubmit.",
    )


def _reverse(batch_id: str, form: Form, context: Context) -> Bilingual:
    reason = form.load(ReverseBody())["reason"]
    shown_fall = request.form.get("fall", type=int)
    batch_decisions.reverse_batch(
        batch_id, reason, by=current(), context=context, shown_fall=shown_fall
    )
    return Bilingual(
        "这批时长已冲销，系统会将原因通知志愿者。这些班次可以重新登记。",
        "Reversed. The volunteers will be told why, and the shifts can be recorded again.",
    )


def _add_photos(batch_id: str, _: Form, context: Context) -> Bilingual:
    try:
        sheet_photos.add_photos(batch_id, _read_uploads(), by=current(), context=context)
    except Refusal as refusal:
        # The operation calls the upload "file", but this form's input is "sheet".
        refusal.field = refusal.field and "sheet"
        raise
    return Bilingual("照片已添加。", "Photos added.")


_ACTIONS: dict[str, Callable[[str, Form, Context], Bilingual]] = {
    "approve": _approve,
    "decline": _decline,
    "withdraw": _withdraw,
    "reverse": _reverse,
    "photos": _add_photos,
}


def _show(view: BatchView, form: Form, context: Context) -> Response:
    batch = view.batch
    by = current()
    corrects = is_correction(batch)
    reviews = review_lines(view, context)
    approvable = [review for review in reviews.values() if review.is_approvable]
    lines = [line.record for line in view.lines]
    credited = [] if corrects else list_credited(lines, context.store)
    if has_only_moves(batch):
        activity_id = batch["activity_id"]
        is_waiting = batch["status"] == "filed"
        can_decide = can_decide_moves(batch, by, context)
    else:
        activity_id = view.lines[0].record["activity_id"]
        is_waiting = bool(reviews)
        can_decide = any(review.denial is None for review in reviews.values())
    wait_ends = [review.denial.waits_until for review in reviews.values() if review.denial]
    if is_waiting and not (reviews or can_decide):
        wait_ends.append(find_wait_end(by, batch["organisation_path"], context))
    rests_on_archive = batch["reason"] == FROM_ACTIVITY_PHOTOS
    return show(
        "corrections/batch.html",
        title=t("更正", "Correction") if corrects else t("整批补录", "Batch of back-entries"),
        status=form.status,
        back=(LIST_URL, t("补录", "Back-entries")),
        form=form,
        view=view,
        batch=batch,
        badges=BADGES,
        totals=[] if corrects else _sum_by_person(view, credited),
        has_credits=bool(credited),
        corrected_ids=_find_corrected_ids(view, context),
        recorded_url=RECORDED_URL.format(shift_id=batch["shift_id"]),
        is_correction=corrects,
        correction_url=CORRECTION_URL.format(activity_id=activity_id),
        archive_url=ARCHIVE_URL.format(activity_id=activity_id) if rests_on_archive else "",
        is_unexplained=batch["reason"] == CORRECTED_REASON,
        proof_sha256=proof_digest(batch),
        reviews=reviews,
        not_here_path=_not_here_path(view) if reviews else "",
        is_submitter=batch["filed_by"] == by.volunteer_id,
        wait=describe_wait(max(filter(None, wait_ends), default=None)),
        is_waiting=is_waiting,
        can_decide=can_decide,
        approvable_count=len(approvable),
        needs_reason=bool(approvable) and all(review.needs_reason for review in approvable),
        has_own_line=any(review.needs_reason for review in approvable),
        is_voided=any(line.get("voided") for line in lines),
        reversal=batch_decisions.preview_reversal(batch, lines, by=by, context=context),
    )


def _find_corrected_ids(view: BatchView, context: Context) -> set[str]:
    """Return the ids of the lines that were corrected since, and not reversed with the batch."""
    lines = [line for line in view.lines if not line.record.get("is_reversed")]
    ids = {line.back_entry_id for line in lines if line.record.get("is_replaced")}
    # A request or an objection reverses the credit without marking its line.
    unmarked = [
        line.record for line in lines if line.status == "reversed" and line.back_entry_id not in ids
    ]
    if not unmarked:
        return ids
    seat = itemgetter("shift_id", "volunteer_id")
    later = list_later_corrections(unmarked, context.store, None)
    seats = {seat(entry) for entry in later if entry["status"] == "approved"}
    return ids | {record["_id"] for record in unmarked if seat(record) in seats}


def _not_here_path(view: BatchView) -> str:
    """Return the fragment's path. Only this service knows a batch that was submitted by itself."""
    first = view.lines[0].record
    if is_from_sheet(first):
        return f"{NOT_HERE_PATH}?batch_id={view.batch['_id']}"
    return f"{NOT_HERE_PATH}?sign_up_id={id_from(first['shift_id'], first['volunteer_id'])}"


def _sum_by_person(view: BatchView, credited: list[CountedLine]) -> list[PersonTotal]:
    """Return each person's shifts and minutes: as credited, or as submitted while they wait."""
    waiting = [line for line in view.lines if line.status == "filed"]
    lines = [*credited, *(CountedLine(line.volunteer_id, line.minutes) for line in waiting)]
    times = Counter(line.volunteer_id for line in lines)
    minutes: Counter[str] = Counter()
    for line in lines:
        minutes[line.volunteer_id] += line.minutes
    names = {line.volunteer_id: line.name for line in view.lines}
    return [PersonTotal(names[key], times[key], total) for key, total in minutes.most_common()]
