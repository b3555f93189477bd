"""Read the marks that an organiser made on a sheet, and keep the problems beside them.

Each of the sheet's places is one person at one shift. Its fields end in its key, K:

came.K        ticked if the person attended
by.K          the name of a stand-in who came instead
from.K, to.K  the times, if they are not the shift's
later.K       leaves the place undecided
sure.K        confirms the service of somebody who has since been suspended, left or died, and
              times outside the shift

``names.K`` adds people to a shift. Each typed name gets a key from its text, so that the answer to
"who is this?" (``who.K``, a real name in ``real.K``, a village in ``home.K``) no longer applies if
the text changes. One answer serves a name that is typed for several shifts, and with ``once.K`` the
repeats of a pasted name.

The form repeats ``place`` with the key of each row that it showed as editable. Reading it gives a
``Line`` for each person. A typed name's line has no reliable volunteer id until the name is looked
up. With ``may_repeat``, it is dropped without an error if the shift already has that person.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Any

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.on_site.add_people.operations.identification import list_search_paths
from services.activities.on_site.add_people.operations.lines import LineOutcome
from services.activities.on_site.day.operations.pasted_list import (
    SKIP,
    EntryDecision,
    RepeatedAnswers,
    build_person_line,
    read_list,
)
from services.activities.past.back_entries.domain.lines import (
    VOLUNTEER_ROLE,
    Line,
    Problem,
    list_service_roles,
)
from services.activities.past.back_entries.domain.places import Place
from services.activities.past.back_entries.domain.records import SubmittedBatch
from services.activities.past.back_entries.operations.naming import Naming, WrittenLine
from services.activities.past.back_entries.operations.sheets import Sheet, ShiftSheet
from services.activities.past.back_entries.operations.submission import (
    LinesRefused,
    NewActivity,
    PreparedBatch,
    Submission,
)
from shared.ids import id_from
from shared.office.back_entry_links import MAX_SHEET_PHOTOS, PHOTOS_URL
from shared.pages import Form
from shared.pages import zone as local_zone
from shared.pages.return_urls import quote_local_url
from shared.parsing.times_of_day import parse_time_of_day
from shared.people.group_note_lines import Entry
from shared.people.group_notes import replace_identity_numbers
from shared.people.namesakes import Namesakes
from shared.refusal import Invalid, Refusal
from shared.web import current
from shared.web.schemas import Input, Prose

PASTED = "people"
"""The field, and the key, of a pasted list."""
HELPERS = "helpers"
"""The field, and the key, of those who served at a training session."""
_DAY = timedelta(days=1)


class TimeUnreadable(Invalid):
    zh = "请填写时间，例如 9:30。"
    en = "Enter a time, like 9:30."


class NamesUnreadable(Invalid):
    zh = "无法从“{text}”中读出姓名。请只写姓名，多人用顿号隔开。"
    en = "No name was found in “{text}”. Write only names, separated by commas."


class OneStandIn(Invalid):
    zh = "替班请只填一人。多来的人请用“加人”。"
    en = "Name one stand-in. Use Add someone for any others."


class AbsentWithTimes(Invalid):
    zh = "此人未勾选到场，却填写了时间。到场的请勾选，没来的请清除时间。"
    en = "This person is unticked but has times. Tick her, or clear the times."


class PhotoRefused(Invalid):
    zh = f"照片没有保存。最多{MAX_SHEET_PHOTOS}个文件：照片限30 MB，PDF 限10 MB。"
    en = (
        f"The photos were not saved. Choose at most {MAX_SHEET_PHOTOS} files: "
        "photos of up to 30 MB, or PDFs of up to 10 MB."
    )


class ReasonInput(Input):
    reason = Prose(load_default="", min=0, max=500)


@dataclass(frozen=True, slots=True)
class WrittenName:
    """A name that was read from the field with the key ``source``."""

    key: str
    source: str
    entry: Entry
    choice: EntryDecision
    answer_key: str  # ends the names of its answer's fields


def extras_key(shift_id: str) -> str:
    return id_from("extra", shift_id)[:12]


def has_several_days(shift: Shift) -> bool:
    """Return whether a time of day is ambiguous in the shift, so that a date is needed too."""
    return shift["end"] - shift["start"] > _DAY


def send_photos_to_hours() -> Response | None:
    """Have the hours service store the sheet's photos, if a form without JavaScript brings any.

    Only that service can encrypt a proof. It sends the form back here, with the photos' ids.
    """
    if "uploaded" in request.args or not any(request.files.getlist("sheet")):
        return None
    # 307 makes the browser post the same form, with its files, to that URL.
    return make_response(redirect(f"{PHOTOS_URL}?then={quote_local_url(request.full_path)}", 307))


class SheetForm(Form):
    """A form that records attendance. Call its ``read_`` methods, ``prepare``, then ``submit``."""

    def __init__(self, context: Context, values: Mapping[str, Any] | None = None) -> None:
        super().__init__(values)
        self._context = context
        self._lines: list[Line] = []
        self._written_lines: list[WrittenLine] = []
        # Volunteer ids by the label with which the page fills in a stand-in.
        self._stand_in_ids: dict[str, str] = {}
        self._present_ids: dict[str, frozenset[str]] = {}  # by shift id
        self._typed_counts: Counter[tuple[str, str]] = Counter()  # by shift id and text
        self.written: list[WrittenName] = []
        self.unused_lines: list[str] = []
        self.helper_keys: set[str] = set()  # of the pasted names that HELPERS has too
        self.decided_keys: set[str] = set()  # of the places that were read, ticked or not
        self.outcomes: dict[str, LineOutcome] = {}
        self.problems: dict[str, Problem] = {}

    @property
    def lost_files(self) -> set[str]:
        """The sheet's photos are not lost: they were stored before the form was read."""
        return super().lost_files - {"sheet"}

    @property
    def photo_ids(self) -> list[str]:
        ids = [*self.list("photo_id"), *request.args.get("uploaded", "").split(",")]
        return [key for key in dict.fromkeys(ids) if _is_id(key)] if self.sent else []

    @property
    def has_lines(self) -> bool:
        return bool(self._lines or self._written_lines or self.problems)

    @property
    def pasted_text(self) -> str:
        """The pasted list without its ID numbers, which are never shown again."""
        return replace_identity_numbers(self.value(PASTED), self._context.today)

    @property
    def pasted_digest(self) -> str:
        """Identifies the names of the pasted list, which must be shown before they are recorded."""
        keys = [name.key for name in self.written if name.source == PASTED]
        return id_from(*keys) if keys else ""

    def read_sheet(self, sheet: Sheet, shift_ids: Collection[str]) -> None:
        """Read the places that the page showed as open, and the extra people, of these shifts."""
        namesakes = Namesakes(sheet.people.values())
        self._stand_in_ids = {
            namesakes.label(sheet.people[place.stand_in_id]): place.stand_in_id
            for row in sheet.shifts
            for place in row.places
            if place.stand_in_id
        }
        shown_keys = {*self.list("place")}
        for row in sheet.shifts:
            shift_id = row.shift["shift_id"]
            if shift_id not in shift_ids:
                continue
            for place in row.places:
                if place.key in shown_keys and not self.ticked(f"later.{place.key}"):
                    self._read_place(place, row)
            key = extras_key(shift_id)
            if text := self.value(f"names.{key}").strip():
                present = (place.volunteer_id for place in row.places if self._is_present(place))
                self._present_ids[shift_id] = frozenset(present)
                line = Line(key, shift_id, "", may_repeat=True)
                self._add_names(text, line, row.activity, row.shift)

    def _is_present(self, place: Place) -> bool:
        return self.ticked(f"came.{place.key}") if place.state == "open" else place.came

    def _read_place(self, place: Place, row: ShiftSheet) -> None:
        key = place.key
        self.decided_keys.add(key)
        line = Line(key, place.shift_id, place.volunteer_id)
        if stand_in := self.value(f"by.{key}").strip():
            line = replace(line, replaces_id=place.volunteer_id)
            self._add_names(stand_in, line, row.activity, row.shift)
        elif self.ticked(f"came.{key}"):
            if timed := self._with_details(line, row.shift):
                self._lines.append(timed)
        elif self.value(f"from.{key}").strip() or self.value(f"to.{key}").strip():
            self.problems[key] = Problem(AbsentWithTimes())
        elif place.can_be_absent:
            self._lines.append(replace(line, is_absent=True))

    def _add_names(self, text: str, line: Line, activity: Activity, shift: Shift) -> None:
        self._written_lines += self.read_names(text, line, activity, shift)

    def read_names(
        self, text: str, line: Line, activity: Activity, shift: Shift | None
    ) -> list[WrittenLine]:
        """Return a copy of ``line`` for each name in the text, and list the names for the page.

        Without a ``shift`` the names can only be looked up.
        """
        source = line.key
        is_pasted = source == PASTED
        roles = list_service_roles(shift) if shift else [VOLUNTEER_ROLE]
        villages = self._context.store.replicas.ids_by_name(list_search_paths(activity, current()))
        try:
            entries = self._read_entries(text, line, activity, roles, villages)
        except Refusal as refusal:
            self.problems[source] = Problem(refusal)
            return []
        lines = []
        repeats: Counter[str] = Counter()
        answers = RepeatedAnswers()
        for entry in entries:
            name_text = entry.written + entry.mark + entry.village
            repeats[name_text] += 1
            key = id_from(source, name_text, str(repeats[name_text]))[:12]
            answer_key = key
            if source not in (PASTED, HELPERS):
                self._typed_counts[line.shift_id, name_text] += 1
                count = self._typed_counts[line.shift_id, name_text]
                answer_key = id_from("typed", name_text, str(count))[:12]
            choice = EntryDecision(
                self.value(f"who.{answer_key}"),
                real_name=self.value(f"real.{answer_key}").strip(),
                home_id=self.value(f"home.{answer_key}"),
                covers_repeats=self.ticked(f"once.{answer_key}"),
                offered=self.value(f"offered.{answer_key}") or None,
            )
            choice = answers.apply(entry, choice)
            self.written.append(WrittenName(key, source, entry, choice, answer_key))
            own_line = self._with_details(replace(line, key=key, role=entry.role), shift, source)
            if own_line is None or choice.who == SKIP:
                continue
            # The sheet does not ask for ages, so a new person without one counts as an adult.
            updates = is_pasted and self.ticked("updates")
            person = build_person_line(
                entry, choice, None, villages, is_adult=True, updates=updates
            )
            if not is_pasted:
                # No preview need follow, so a name that nobody has is a question.
                person = replace(person, doubt=person.doubt or "unknown")
            if line.replaces_id and not choice.who:
                person = replace(person, volunteer_id=self._stand_in_ids.get(text))
            elif line.may_repeat and not (
                is_pasted or own_line.check_in_at or own_line.check_out_at
            ):
                person = replace(
                    person, listed_ids=self._present_ids.get(line.shift_id, frozenset())
                )
            lines.append(WrittenLine(own_line, person))
        return lines

    def _read_entries(
        self,
        text: str,
        line: Line,
        activity: Activity,
        roles: Collection[str],
        villages: Collection[str],
    ) -> list[Entry]:
        if line.replaces_id and text in self._stand_in_ids:
            return [Entry(text, name=text)]
        text = replace_identity_numbers(text, self._context.today)
        note = read_list(text, line.key, roles, villages, activity, current(), self._context)
        unread = [*note.unused, *(remark for entry in note.entries for remark in entry.remarks)]
        if line.key == PASTED:
            self.unused_lines = note.unused
        elif unread:
            raise NamesUnreadable(text=unread[0][:60])
        if not note.entries:
            raise NamesUnreadable(text=text[:60])
        if line.replaces_id and len(note.entries) > 1:
            raise OneStandIn
        return note.entries

    def _with_details(self, line: Line, shift: Shift | None, source: str = "") -> Line | None:
        """Add the typed times and the confirmation. Return None if a time is unreadable."""
        if shift is None:
            return line
        # A pasted name has time fields of its own. Stand-ins and extra people use those beside the
        # field in which they were typed (``source``).
        key = line.key if source in ("", PASTED, HELPERS) else source
        try:
            check_in_at = self._read_time(self.value(f"from.{key}"), shift, is_arrival=True)
            check_out_at = self._read_time(self.value(f"to.{key}"), shift, is_arrival=False)
        except TimeUnreadable as refusal:
            self.problems[key] = Problem(refusal)
            return None
        return replace(
            line,
            check_in_at=check_in_at,
            check_out_at=check_out_at,
            despite_status=self.ticked(f"sure.{line.key}"),
            allows_overtime=self.ticked(f"sure.{line.key}"),
        )

    def _read_time(self, text: str, shift: Shift, *, is_arrival: bool) -> datetime | None:
        """Find the moment in the shift: 02:00 in a night shift from 22:00 is on the next day."""
        zone = self._context.zone
        if not text.strip():
            return None
        if has_several_days(shift):
            try:
                return (
                    datetime.strptime(text, "%Y-%m-%dT%H:%M").replace(tzinfo=zone).astimezone(UTC)
                )
            except (ValueError, OverflowError):
                raise TimeUnreadable from None
        typed = parse_time_of_day(text)
        if typed is None:
            raise TimeUnreadable
        first = datetime.combine(shift["start"].astimezone(zone).date(), typed, zone)
        # In a shift from 08:00 to 08:00, "08:00" fits twice: an arrival takes the earlier, and a
        # departure the later. A time outside the shift is on the day that brings it nearest.
        # Nobody leaves on the day before the shift, however.
        moments = [first - _DAY, first, first + _DAY] if is_arrival else [first + _DAY, first]

        def distance(moment: datetime) -> timedelta:
            return max(shift["start"] - moment, moment - shift["end"], timedelta())

        return min(moments, key=distance).astimezone(UTC)

    def look_up(
        self, activity: Activity, shift_id: str, pasted: Sequence[WrittenLine] = ()
    ) -> list[LineOutcome]:
        """Find the sheet's written people and the ``pasted`` ones, without checking their lines."""
        written = [*self._written_lines, *pasted]
        naming = Naming(written, activity, shift_id, current(), self._context)
        self.outcomes |= naming.outcomes
        return [*naming.outcomes.values()]

    def prepare(
        self, new_activity: NewActivity | None = None, pasted: Sequence[WrittenLine] = ()
    ) -> PreparedBatch:
        """Return the batch of the sheet's lines and the ``pasted`` ones, if it can be submitted.

        Raises LinesRefused and the batch's other errors.
        """
        written = [*self._written_lines, *pasted]
        if request.args.get("upload_error") or len(self.photo_ids) > MAX_SHEET_PHOTOS:
            raise PhotoRefused(field="sheet")
        if not (self._lines or written) and self.problems:
            raise LinesRefused(self.problems)
        submission = Submission(
            current(),
            self._lines,
            written,
            self.load(ReasonInput())["reason"],
            self.photo_ids,
            decides_alone=True,  # takes effect only in an office of one
        )
        prepared = PreparedBatch(submission, self._context, new_activity)
        self.outcomes |= prepared.naming.outcomes
        try:
            prepared.check()
        except LinesRefused as refusal:
            self.problems |= refusal.problems
        except Refusal:
            # Show the lines' problems first. This error may only be due to those lines being left
            # out.
            if not self.problems:
                raise
        if self.problems:
            raise LinesRefused(self.problems)
        return prepared

    def submit(self, prepared: PreparedBatch) -> SubmittedBatch:
        """Store the batch. A line that a colleague has just submitted becomes a problem."""
        try:
            return prepared.submit()
        except LinesRefused as refusal:
            self.problems |= refusal.problems
            raise


def _is_id(text: str) -> bool:
    return len(text) == 24 and all(character in "0123456789abcdef" for character in text)


def describe_own_wait(batch: SubmittedBatch) -> tuple[str, str]:
    """Return the confirmation of a batch whose submitter's own hours must wait."""
    time = f"{batch['own_hours_wait_until'].astimezone(local_zone()):%Y-%m-%d %H:%M}"
    zh = f"有同事刚离任，您本人的时长须等到 {time}，届时请在“今日”页审核。"
    en = f"Your own hours wait until {time}, as a colleague has just left. Approve them on Today."
    if batch["decides_alone"]:
        return (
            f"已登记，其他人的时长在每日上限内立即计入。{zh}",
            f"Other people's hours count now, up to the daily limit. {en}",
        )
    return f"已提交。{zh}", f"Submitted. {en}"


def describe_result(batch: SubmittedBatch) -> tuple[str, str]:
    """Return the confirmation of a submission, in Chinese and English."""
    present = batch["present"]
    if not present:
        return f"已登记{batch['absent']}人次未到。", f"Absences recorded: {batch['absent']}."
    if "own_hours_wait_until" in batch:
        return describe_own_wait(batch)
    if batch["decides_alone"]:
        # Only the ledger knows each person's whole day, and it counts after this request.
        return (
            f"已登记{present}人次。时长在每日上限内自动计入，超出的部分须另行审核。",
            (
                f"Attendances recorded: {present}. The hours count up to the daily limit; "
                "any more need approval."
            ),
        )
    return (
        f"已提交{present}人次，妇联干部审核后计入时长。",
        (
            f"Attendances submitted: {present}. The hours are credited once another coordinator "
            "approves them."
        ),
    )
