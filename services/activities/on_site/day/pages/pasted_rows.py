"""Describe each line of a pasted list for its preview: whom it matches, and what to ask."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from services.activities.context import Context
from services.activities.core.sign_ups.domain.intervals import OwnAttendance
from services.activities.core.sign_ups.domain.roster_rows import format_phone
from services.activities.on_site.add_people.operations.identification import check_new_person
from services.activities.on_site.add_people.operations.lines import ListedChanges
from services.activities.on_site.add_people.pages import (
    REMEMBERED_NOTE,
    can_confirm_adult,
)
from services.activities.on_site.add_people.views import describe_departure
from services.activities.on_site.add_people.web import describe_changes, word_question
from services.activities.on_site.day.operations.pasted_list import (
    EACH,
    NEW,
    SKIP,
    UPDATE,
    PastedLine,
)
from shared.pages import Bilingual, t
from shared.people.details import PersonDetails
from shared.people.matching import differences, is_former
from shared.refusal import Refusal
from shared.storage.mongo import Document
from shared.time.births import age_range
from shared.time.dates import ADULT_AGE
from shared.web import current
from shared.web.problems import language

_DIFFERENCES = {
    "number": Bilingual("编号不同", "different number"),
    "phone": Bilingual("手机号不同", "different phone"),
    "sex": Bilingual("性别不同", "different gender"),
    "birth_date": Bilingual("年龄不同", "different age"),
}


@dataclass(frozen=True, slots=True)
class Row:
    """An entry in the preview. ``options`` are the values and labels of its radio buttons."""

    index: int
    line: PastedLine
    name: str
    details: list[str]
    badge: tuple[str, str] | None  # its text and colour
    question: str
    options: list[tuple[str, str]]
    notes: list[str]
    reason: str
    is_caller: bool  # she is refused, because nobody records her own attendance
    can_confirm_adult: bool
    lacks_age: bool  # she is, or may be chosen as, a new person without an age
    changes: str  # the old and new values, where the line differs from her profile
    repeats: int = 0  # later lines that read the same, and which her question covers

    @property
    def needs_age(self) -> bool:
        """Whether she is a new person without an age. An open question makes nobody new."""
        return self.lacks_age and not self.question

    @property
    def can_update(self) -> bool:
        """Whether the list's one tick would change her profile."""
        changes = self.line.outcome.changes
        return bool(changes and changes.is_allowed and not self.line.choice.who)

    @property
    def lacks_village(self) -> bool:
        """Whether she is new, and is filed above the villages because hers is unknown."""
        outcome = self.line.outcome
        village_ids = [village["_id"] for village in outcome.villages]
        return bool(village_ids and outcome.person) and self.home_id not in village_ids

    @property
    def home_id(self) -> str:
        person = self.line.outcome.person
        return person["organisation_id"] if person else ""

    @property
    def needs_attention(self) -> bool:
        """Whether the line has or had a question, or has a refusal or a warning."""
        warnings = [note for note in self.notes if note != str(REMEMBERED_NOTE)]
        return bool(self.question or self.line.outcome.doubt or self.reason or warnings)

    @property
    def may_be_nickname(self) -> bool:
        """Whether to offer the field for her real name. A volunteer's own name needs none."""
        outcome = self.line.outcome
        has_own_name = outcome.doubt in ("repeated", "on_shift", "former") or outcome.changes
        if has_own_name:
            return False
        is_unlisted = bool(self.question) or outcome.is_new or outcome.is_remembered
        return is_unlisted or outcome.status == "unknown"


def find_repeats(lines: Sequence[PastedLine]) -> dict[int, int]:
    """Map each line that only repeats an open question about a name to the line that asks it.

    Lines with the very name of somebody on file keep their own questions, as she has namesakes.
    """
    asking: dict[tuple[str, ...], int] = {}
    repeats = {}
    for index, line in enumerate(lines):
        outcome = line.outcome
        is_on_file = any(person["name"] == line.entry.name for person in outcome.candidates)
        if outcome.status != "choose" or is_on_file or line.choice.who or line.choice.real_name:
            continue
        if outcome.doubt in ("uncertain", "unknown"):
            asking[line.entry.wording] = index
        elif outcome.doubt == "repeated" and line.entry.wording in asking:
            repeats[index] = asking[line.entry.wording]
    return repeats


def cover_repeats(row: Row, repeats: int) -> Row:
    """Let the row's question stand for so many later lines, unless they are other people."""
    if not repeats:
        return row
    note = t(
        f"名单上这个名字写了{repeats + 1}次。是同一人的，只计一次。",
        f"The list has this name {repeats + 1} times. If it is one person, she counts once.",
    )
    each = (EACH, t("不是同一人，逐行确认", "Several people: ask about each line"))
    return replace(row, repeats=repeats, notes=[note, *row.notes], options=[*row.options, each])


def build_row(index: int, line: PastedLine, context: Context, *, is_past: bool = False) -> Row:
    """Describe an entry and its outcome for a preview. A list that ``is_past`` gives hours."""
    entry = line.entry
    outcome = line.outcome
    person = outcome.person
    details = outcome.details
    if person and line.choice.real_name:  # from now on, the form names her by id
        line = replace(line, choice=replace(line.choice, who=person["_id"], real_name=""))
    is_question = outcome.status == "choose"
    obstacle = _find_obstacle(details, context) if is_question and details else None
    options = _list_options(line, context, is_past=is_past)
    may_be_new = (outcome.is_new or is_question) and not obstacle
    is_added = outcome.status == "done" and not outcome.had_place
    remark = t("备注已保留", "remark kept") if entry.remark and is_added else ""
    return Row(
        index=index,
        line=line,
        name=person["name"] if person else entry.name,
        details=[part for part in (entry.village, remark) if part],
        badge=_choose_badge(line),
        question=word_question(outcome, entry.name or entry.written, entry.quote)
        if is_question
        else "",
        options=options,
        notes=_list_notes(line, obstacle, context, is_past=is_past),
        reason=outcome.refusal.text(language()) if outcome.refusal else "",
        is_caller=isinstance(outcome.refusal, OwnAttendance),
        can_confirm_adult=can_confirm_adult(outcome, context),
        lacks_age=bool(may_be_new and details and not details.birth_date(context.today)),
        changes=describe_changes(outcome.changes, context) if outcome.changes else "",
    )


def _list_options(line: PastedLine, context: Context, *, is_past: bool) -> list[tuple[str, str]]:
    """Return (value, label) for each radio button with which the organiser says who is meant.

    The present answer, if there is one, comes first.
    """
    outcome = line.outcome
    details = outcome.details
    labels: dict[str, str] = {}
    if outcome.person and outcome.is_remembered:
        labels[line.choice.who] = _describe(outcome.person, details, context)
    elif outcome.person and (outcome.status == "repeated" or outcome.had_place):
        labels[line.choice.who] = t("就是她，不重复加入", "It is she: do not add her twice")
    elif outcome.person:
        labels[line.choice.who] = t("加入", "Add")
    elif outcome.refused_id:
        labels[line.choice.who] = t("就是她", "It is she")
    elif outcome.status != "choose":
        return []
    for person in outcome.candidates:
        if is_past or not is_former(person):
            labels |= _label_candidate(person, line, context)
    is_registering = outcome.is_new and outcome.status == "done" and line.choice.who != NEW
    if details and not (is_registering or _find_obstacle(details, context)):
        labels[NEW] = _label_new(line)
    is_repeat = outcome.doubt == "repeated"
    labels[SKIP] = t("重复了", "A repeat") if is_repeat else t("跳过", "Skip")
    return [*labels.items()]


def _label_candidate(person: Document, line: PastedLine, context: Context) -> dict[str, str]:
    key = person["_id"]
    changes = line.outcome.changes
    if not (changes and changes.is_allowed and changes.person["_id"] == key):
        return {key: _describe(person, line.outcome.details, context)}
    update = t("同一人，换号", "Same woman, new phone")
    if changes.village:
        update = t("同一人，更新资料", "Same woman: update her profile")
    return {UPDATE + key: update, key: t("同一人，资料不改", "Same woman: change nothing")}


def _label_new(line: PastedLine) -> str:
    outcome = line.outcome
    if outcome.doubt == "repeated" and not outcome.candidates:
        return t("是两个人", "Two people")
    people = [*outcome.candidates, *([] if outcome.is_new else [outcome.person])]
    if outcome.refused_id or any(row and row["name"] == line.entry.name for row in people):
        return t("同名的另一人", "Someone else of this name")
    return t("新志愿者", "New volunteer")


def _find_obstacle(details: PersonDetails, context: Context) -> Refusal | None:
    """Return the error that registering a new volunteer with these details would raise, if any."""
    try:
        check_new_person(details, context.today, is_adult=True)
    except Refusal as refusal:
        return refusal
    return None


def _choose_badge(line: PastedLine) -> tuple[str, str] | None:
    if line.outcome.status == "done" and line.outcome.had_place:
        return t("将签到", "To check in"), "success"
    if line.outcome.status == "done":
        is_new = line.outcome.is_new
        return (t("新志愿者", "New"), "info") if is_new else (t("已找到", "Found"), "success")
    if line.outcome.status == "repeated":
        return t("已在名单中", "Already listed"), "secondary"
    return (t("不能加入", "Cannot be added"), "danger") if line.outcome.refusal else None


def _list_notes(
    line: PastedLine, obstacle: Refusal | None, context: Context, *, is_past: bool
) -> list[str]:
    outcome = line.outcome
    notes = [str(REMEMBERED_NOTE)] if outcome.is_remembered else []
    if (
        outcome.other_line
        and outcome.status == "choose"
        and outcome.other_line.source != line.entry.quote
    ):
        notes.append(t("另一行：", "The other line: ") + outcome.other_line.source)
    if outcome.changes and (outcome.doubt or not outcome.changes.is_allowed):
        notes.append(_note_changes(outcome.changes, context))
    may_return = any(person.get("closed") != "deceased" for person in outcome.candidates)
    if outcome.doubt == "former" and may_return and not is_past:
        notes.append(
            t(
                "是她回来了的，请先在她的档案中恢复，再重新核对。",
                "If she has returned, reinstate her on her profile and check this list again.",
            )
        )
    if is_past and outcome.person and line.entry.has_remark_on_times:
        notes.append(
            t(
                "备注不会改变时长。不是全程参加的，请填写她的时间。",
                "A remark does not change her hours. If she missed a part, enter her times.",
            )
        )
    if count := line.entry.companions:
        notes.append(
            t(
                f"同行的{count}人未登记：请写出姓名，每人一行。",
                f"Companions who are not added: {count}. Write each name on a separate line.",
            )
        )
    if obstacle and line.entry.name:
        notes.append(t("如果是新志愿者：", "If this is someone new: ") + obstacle.text(language()))
    person = line.outcome.person if line.outcome.is_new else None
    born = person["birth_date"] if person else ""
    if born and age_range(born, context.today).may_be_under(ADULT_AGE):
        notes.append(
            t(
                "未成年人：未满规定年龄（默认14周岁）的，须由妇联干部登记监护人同意。",
                "Minor: the office must record a guardian's consent for a child "
                "under the age limit (14 by default).",
            )
        )
    return notes


def _note_changes(changes: ListedChanges, context: Context) -> str:
    values = describe_changes(changes, context)
    note = t(f"档案 → 名单：{values}。", f"On file → in the list: {values}.")
    if changes.is_allowed:
        return note
    return note + t(
        "档案不会改动，须由本人或妇联干部在她的资料页修改。",
        " Her profile stays as it is: she or a coordinator can change it on its own page.",
    )


def _describe(person: Document, details: PersonDetails | None, context: Context) -> str:
    """Describe a candidate. Only an organiser over her organisation sees her age."""
    organisation = context.store.replicas.organisation(person["organisation_id"]) or {}
    is_own = current().reaches("organiser", person["organisation_path"])
    age = age_range(person["birth_date"], context.today).label if is_own else ""
    names = differences(details, person, context.today) if details else []
    parts = [
        f"{person['name']} {t(f'{age}岁', f'({age})')}" if age else person["name"],
        organisation.get("name"),
        format_phone(person["phone"], whole=False) or person["number"],
        *(str(_DIFFERENCES[name]) for name in names if name in _DIFFERENCES),
        describe_departure(person) if is_former(person) else "",
    ]
    return " · ".join(filter(None, parts))
