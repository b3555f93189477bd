"""Add people to a shift from a typed name or a pasted list, such as a WeChat 接龙.

The organiser enters the text in the search box of the shift's on-site page. A preview shows whom
each line matches, and asks about unclear lines, before anybody is added.

Each line has an ``entry`` (the parsed text), a ``choice`` (the organiser's answer) and an
``outcome``. ``choice.who`` is a volunteer's id, NEW, SKIP, or "" to accept the match. The outcome's
status is "done" (added, or would be), "repeated" (already listed), "skipped", "choose" (among
``candidates``), "unknown" (no match, and no valid new person) or "refused".
"""

from dataclasses import dataclass, replace

from flask import Response, make_response, redirect, request

from services.activities.add_people.operations.identification import check_new_person
from services.activities.add_people.pages import REMEMBERED_NOTE, can_confirm_adult
from services.activities.context import Context
from services.activities.day.operations.day_list import Day, Search, get_day, read_list
from services.activities.day.operations.pasted_list import (
    MAX_PEOPLE,
    NEW,
    SKIP,
    AddPastedList,
    EntryDecision,
    PastedLine,
    PastedResult,
    add_pasted_list,
)
from services.activities.day.pages.day import MAX_SEARCH_LENGTH, day_url, render_day
from services.activities.sign_ups.domain.intervals import OwnAttendance
from services.activities.sign_ups.domain.roster_rows import format_phone
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.parsing.identity_numbers import redact
from shared.people.details import PersonDetails, count_companions
from shared.people.matching import differences
from shared.refusal import Refusal
from shared.storage.mongo import Document
from shared.time.births import age_range
from shared.time.dates import ADULT_AGE
from shared.web import allow, current
from shared.web.problems import language

_CONSENT_LABELS = {
    "group": Bilingual("本人在群里接龙", "Signed up in the group"),
    "here": Bilingual("当面同意", "Agreed in person"),
    "phone": Bilingual("电话中同意", "Agreed by phone"),
    "list": Bilingual("本人在报名表上签字", "Signed on a list"),
}
_DIFFERENCES = {
    "number": Bilingual("编号不同", "different number"),
    "phone": Bilingual("手机号不同", "different phone"),
    "sex": Bilingual("性别不同", "different gender"),
    "birth_date": Bilingual("年龄不同", "different age"),
}
_FINISHED = ("done", "repeated", "skipped")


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
    def may_be_nickname(self) -> bool:
        """Whether to offer the field for her real name. A volunteer's own name needs none."""
        outcome = self.line.outcome
        is_unlisted = bool(self.question) or outcome.is_new or outcome.is_remembered
        return is_unlisted or outcome.status == "unknown"


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("pasted_list", __name__, url_prefix="/onsite/<string:shift_id>")

    @routes.post("/find")
    @allow("volunteer")
    def find_or_preview(shift_id: str) -> Response:
        """Search the list for a short text. Preview adding anything that it does not contain."""
        day = get_day(shift_id, current(), context=context)
        text = Form().value("text").strip()
        # A search goes into the URL, so a text with an ID number is never searched for.
        if "\n" not in text and len(text) <= MAX_SEARCH_LENGTH and redact(text) == text:
            found = read_list(day, Search(text), current(), context=context)
            if not (text and day.can_add_people) or found.groups:
                return make_response(redirect(day_url(shift_id, Search(text)), 303))
        return preview_list(day, _read_form(day), context)

    @routes.post("/enter")
    @allow("volunteer")
    def add_people(shift_id: str) -> Response:
        """Add the people, or with ``?preview`` only show them. Open questions are asked again."""
        day = get_day(shift_id, current(), context=context)
        form = Form()
        message = _read_form(day)
        if "preview" in request.args:
            return preview_list(day, message, context)
        if not form.attempt(lambda: add_pasted_list(message, context=context)):
            return render_day(shift_id, form, context)
        result: PastedResult = form.result
        added = sum(line.outcome.status == "done" for line in result.lines)
        # The indexes of the lines that the preview already showed as refused. Those and the
        # finished lines are skipped from now on, so that another preview shows only the rest.
        known = set(form.list("refused"))
        choices = {
            index: EntryDecision(SKIP)
            if line.outcome.status in _FINISHED or str(index) in known
            else line.choice
            for index, line in enumerate(result.lines)
        }
        if any(choice.who != SKIP for choice in choices.values()):
            return preview_list(day, replace(message, choices=choices), context, added=added)
        zh = f"已加入{added}人。"
        en = f"People added: {added}."
        if known:
            zh = f"{zh}{len(known)}人未能加入。"
            en = f"{en} Not added: {len(known)}."
        return done(f"/onsite/{shift_id}", zh, en)

    return routes


def _read_form(day: Day) -> AddPastedList:
    """Read the request.

    A single typed name is taken as someone who stands before the organiser, and so is a whole list
    once the shift has begun.

    ``here`` also checks the people in, which is possible only in the phase "open". ``word`` is the
    stored text of how they agreed to come.
    """
    form = request.form
    text = form.get("text") or form.get("people", "")  # the field's name in earlier releases
    is_edited = request.args.get("preview") == "edited"
    if is_edited:
        text = form.get("edited_text", "")
    is_single = "\n" not in text.strip()
    is_open = day.phase == "open"
    if not is_single:
        usual = "group"
    elif is_open:
        usual = "here"
    else:
        usual = "phone"
    is_from_preview = "word" in form  # the preview's form asks how the people agreed
    is_here_by_default = is_single or day.has_started
    is_here = "here" in form if is_from_preview else is_here_by_default
    word = _CONSENT_LABELS.get(form.get("word", ""), _CONSENT_LABELS[usual])
    return AddPastedList(
        day.shift["shift_id"],
        text,
        current(),
        str(word),
        choices={
            index: EntryDecision(
                form.get(f"who.{index}", ""),
                form.get(f"role.{index}") or None,
                form.get(f"real.{index}", "").strip(),
            )
            for index in range(MAX_PEOPLE)
            if not is_edited  # the answers were about other lines
        },
        adults="adults" in form,
        here=is_open and is_here,
        over_places="over_places" in form,
    )


def preview_list(
    day: Day, message: AddPastedList, context: Context, *, added: int | None = None
) -> Response:
    """Show what adding would do.

    The trial assumes that new people without an age are adults, and that the places may be
    exceeded. The page's button states both, so the organiser confirms them by pressing it.
    ``added`` counts the people whom this request has already added.
    """
    form = Form()
    trial = replace(message, dry_run=True, adults=True, over_places=True)
    if not form.attempt(lambda: add_pasted_list(trial, context=context)):
        return render_day(message.shift_id, form, context)
    result: PastedResult = form.result
    rows = [
        build_row(index, line, context)
        for index, line in enumerate(result.lines)
        if line.outcome.status != "skipped"
    ]
    return show(
        "day/pasted_list.html",
        title=t("从接龙添加人员", "Add from a list")
        if len(result.lines) > 1
        else t("添加人员", "Add a person"),
        back=(f"/onsite/{message.shift_id}", t("现场", "On site")),
        today=day,
        message=message,
        result=result,
        rows=rows,
        added=added,
        consent_labels=_CONSENT_LABELS,
    )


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
    organisation = context.store.copies.organisation(person["organisation_id"]) or {}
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
