"""Describe each line of a pasted list for its preview: whom it matches, and what to ask."""

from dataclasses import dataclass, replace

from services.activities.context import Context
from services.activities.core.sign_ups.domain.intervals import OwnAttendance
from services.activities.core.sign_ups.domain.roster_rows import format_phone
from services.activities.on_site.add_people.operations.identification import check_new_person
from services.activities.on_site.add_people.pages import REMEMBERED_NOTE, can_confirm_adult
from services.activities.on_site.day.operations.pasted_list import (
    NEW,
    SKIP,
    PastedLine,
)
from shared.pages import Bilingual, t
from shared.people.details import PersonDetails, count_companions
from shared.people.matching import differences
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
    needs_age: bool  # she is, or may be chosen as, a new person without an age

    @property
    def needs_attention(self) -> bool:
        """Whether the line has a question, a refusal or a warning, such as one about a minor."""
        warnings = [note for note in self.notes if note != str(REMEMBERED_NOTE)]
        return bool(self.question or self.reason or warnings)

    @property
    def may_be_nickname(self) -> bool:
        """Whether to offer the field for her real name. A volunteer's own name needs none."""
        outcome = self.line.outcome
        is_unlisted = bool(self.question) or outcome.is_new or outcome.is_remembered
        return is_unlisted or outcome.status == "unknown"


def build_row(index: int, line: PastedLine, context: Context) -> Row:
    """Describe an entry and its outcome for a preview."""
    entry = line.entry
    outcome = line.outcome
    person = outcome.person
    details = outcome.details
    if person and line.choice.real_name:  # from now on, the form names her by id
        line = replace(line, choice=replace(line.choice, who=person["_id"], real_name=""))
    is_question = outcome.status == "choose"
    obstacle = _find_obstacle(details, context) if is_question and details else None
    options = _list_options(line, obstacle, context)
    may_be_new = (outcome.is_new or is_question) and not obstacle
    remark = t("备注已保留", "remark kept") if entry.remark and outcome.status == "done" else ""
    return Row(
        index=index,
        line=line,
        name=person["name"] if person else entry.name,
        details=[part for part in (entry.village, remark) if part],
        badge=_choose_badge(line),
        question=_word_question(line) if is_question else "",
        options=options,
        notes=_list_notes(line, obstacle, context),
        reason=outcome.refusal.text(language()) if outcome.refusal else "",
        is_caller=isinstance(outcome.refusal, OwnAttendance),
        can_confirm_adult=can_confirm_adult(outcome, context),
        needs_age=bool(may_be_new and details and not details.birth_date(context.today)),
    )


def _list_options(
    line: PastedLine, obstacle: Refusal | None, context: Context
) -> list[tuple[str, str]]:
    """Return (value, label) for each radio button with which the organiser says who is meant."""
    outcome = line.outcome
    person = outcome.person
    details = outcome.details
    is_question = outcome.status == "choose"
    options = [(row["_id"], _describe(row, details, context)) for row in outcome.candidates]
    if is_question and not obstacle:
        options.append((NEW, t("新志愿者", "New volunteer")))
    if person and outcome.is_remembered:  # the office's earlier choice for this name comes first
        options.insert(0, (line.choice.who, _describe(person, details, context)))
        if details and not _find_obstacle(details, context):
            options.append((NEW, t("新志愿者", "New volunteer")))
    elif person and outcome.status == "done":
        options = [(line.choice.who, t("加入", "Add"))]
        if details and not outcome.is_new and not _find_obstacle(details, context):
            options.append((NEW, t("同名的另一人", "Someone else of this name")))
    if options or is_question:
        options.append((SKIP, t("跳过", "Skip")))
    return options


def _find_obstacle(details: PersonDetails, context: Context) -> Refusal | None:
    """Return the error that registering a new volunteer with these details would raise, if any."""
    try:
        check_new_person(details, context.today, is_adult=True)
    except Refusal as refusal:
        return refusal
    return None


def _choose_badge(line: PastedLine) -> tuple[str, str] | None:
    if line.outcome.status == "done":
        is_new = line.outcome.is_new
        return (t("新志愿者", "New"), "info") if is_new else (t("已找到", "Found"), "success")
    if line.outcome.status == "repeated":
        return t("已在名单中", "Already listed"), "secondary"
    return (t("不能加入", "Cannot be added"), "danger") if line.outcome.refusal else None


def _word_question(line: PastedLine) -> str:
    if line.entry.withdraws:
        return t(
            "这一行像是说不参加了，仍要加入此人吗？",
            "This line reads like a cancellation. Add this person anyway?",
        )
    if line.entry.is_doubtful:
        return t(f"{line.entry.name}也参加吗？", f"Is {line.entry.name} coming too?")
    names = [person["name"] for person in line.outcome.candidates]
    if len(names) == 1:
        return t(f"是{names[0]}吗？", f"Is this {names[0]}?")
    if names:
        return t("是哪一位？", "Who is this?")
    return t(f"没有找到“{line.entry.written}”。", f"Nobody was found for “{line.entry.written}”.")


def _list_notes(line: PastedLine, obstacle: Refusal | None, context: Context) -> list[str]:
    notes = [str(REMEMBERED_NOTE)] if line.outcome.is_remembered else []
    if count := count_companions(line.entry.remark):
        notes.append(
            t(
                f"“+{count}”未登记：同行的人请写出姓名，每人一行。",
                f"“+{count}” is not added. Write each companion's name on a separate line.",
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
    ]
    return " · ".join(filter(None, parts))
