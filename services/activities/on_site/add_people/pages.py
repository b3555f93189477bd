"""Read and display the list of extra people that an organiser types below a sign-in sheet.

Each line, such as "Mary Li f 62", is shown again with radio buttons for whom it means. The form
sends the line as ``row.<n>`` and the choice as ``who.<n>``: a volunteer's id, "new", "skip", or ""
to match the line's text again. ``offered.<n>`` says whom the buttons showed.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date

from flask import request

from services.activities.context import Context
from services.activities.core.sign_ups.domain.eligibility import AgeUnknown
from services.activities.core.sign_ups.domain.roster_rows import format_phone
from services.activities.on_site.add_people.operations.identification import check_new_person
from services.activities.on_site.add_people.operations.lines import (
    LineOutcome,
    PersonLine,
    parse_offered,
)
from services.activities.on_site.add_people.web import describe_changes, word_question
from shared.pages import Bilingual, t
from shared.people.details import PersonDetails, count_companions
from shared.people.lists import MAX_PEOPLE, TooManyPeople, split_people
from shared.people.matching import differences
from shared.refusal import Refusal
from shared.storage.mongo import Document
from shared.time.births import age_range
from shared.time.dates import ADULT_AGE
from shared.web import current
from shared.web.problems import language

REMEMBERED_NOTE = Bilingual(
    "已按您上次的选择匹配到此人，如不对请修改。",
    "Matched to the person you chose last time. Change it if that is wrong.",
)
_LABELS = {
    "name": Bilingual("姓名", "name"),
    "number": Bilingual("编号", "number"),
    "phone": Bilingual("手机号", "phone"),
    "sex": Bilingual("性别", "sex"),
    "birth_date": Bilingual("年龄", "age"),
    "female": Bilingual("女", "female"),
    "male": Bilingual("男", "male"),
}


@dataclass(slots=True)
class PeopleList:
    """The submitted lines, and the text that was left out."""

    people: list[PersonLine] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Row:
    """A line on the page. ``options`` are the values and labels of its radio buttons.

    ``entry`` is the outcome of processing the line, and ``understood`` shows the details parsed
    from it.
    """

    index: int
    text: str
    entry: LineOutcome
    understood: str
    person: str
    options: list[tuple[str, str]]
    choice: str
    problem: str | None
    reason: str | None
    notes: list[str]
    can_confirm_adult: bool

    @property
    def is_accepted(self) -> bool:
        return self.entry.status in ("done", "repeated")


def read_people(field_name: str) -> PeopleList:
    """Read the text area and the reviewed rows. Raises TooManyPeople."""
    pasted = split_people(request.form.get(field_name, ""), limit=MAX_PEOPLE, field_name=field_name)
    people = [PersonLine(line) for line in pasted.lines]
    for name, text in request.form.items():
        choice = request.form.get(name.replace("row.", "who.", 1), "")
        if name.startswith("row.") and choice != "skip" and (text.strip() or choice):
            if choice == "new":
                offered = request.form.get(name.replace("row.", "offered.", 1))
                people.append(PersonLine(text, new=True, offered_ids=parse_offered(offered)))
            else:
                people.append(PersonLine(text, choice or None))
    if len(people) > MAX_PEOPLE:
        raise TooManyPeople(field=field_name, limit=MAX_PEOPLE)
    return PeopleList(people, pasted.ignored)


def build_rows(
    people: Sequence[PersonLine], entries: Sequence[LineOutcome], context: Context
) -> list[Row]:
    """Describe each line. Without ``entries`` the form was refused, and the lines stay as typed."""
    # Without a refusal or details, "unknown" is only a placeholder, and shows no error.
    outcomes = entries or [LineOutcome("unknown")] * len(people)
    return [
        _build_row(index, line, entry, context)
        for index, (line, entry) in enumerate(zip(people, outcomes, strict=True))
    ]


def _build_row(index: int, line: PersonLine, entry: LineOutcome, context: Context) -> Row:
    details = entry.details
    refusal = entry.refusal
    parts = _describe_details(details) if details else []
    person = _describe_person(entry.person, None, context) if entry.person else ""
    obstacle = _new_person_refusal(details, context.today) if details else None
    can_be_new = details is not None and obstacle is None
    options = _list_options(line, entry, person, can_be_new=can_be_new, context=context)
    text = line.written
    if details and details.has_identity_number:
        text = ", ".join(parts)  # the same details, without the ID number
    return Row(
        index=index,
        text=text,
        entry=entry,
        understood=" · ".join(parts),
        person=person,
        options=options,
        choice="new" if line.new and can_be_new else line.volunteer_id or "",
        problem=refusal.problem_type if refusal else None,
        reason=refusal.text(language()) if refusal else None,
        notes=[
            *_explain_doubt(line, entry, context),
            *_notes(line, entry, obstacle, context.today),
        ],
        can_confirm_adult=can_confirm_adult(entry, context),
    )


def _list_options(
    line: PersonLine, entry: LineOutcome, match_label: str, *, can_be_new: bool, context: Context
) -> list[tuple[str, str]]:
    """Return (value, label) for each radio button. ``match_label`` describes ``entry.person``."""
    details = entry.details
    new_person = t("登记为新人员", "New person")
    candidates = list(entry.candidates)
    if line.volunteer_id and (chosen := context.store.people.get(line.volunteer_id)):
        candidates = [dict(chosen), *(row for row in candidates if row["_id"] != chosen["_id"])]
    options = [(row["_id"], _describe_person(row, details, context)) for row in candidates]

    has_unusable_details = details is not None and not can_be_new
    is_unreadable = entry.refusal is not None and not details and not candidates
    if entry.person:
        options.append(("", new_person if entry.is_new else match_label))
    elif has_unusable_details or is_unreadable:
        options.append(("", t("我已修改上面的内容", "I have corrected the line above")))
    elif not (entry.candidates or entry.doubt):
        options.append(("", t("按上面填写的内容登记", "Use the line above")))

    # A line that matches an existing volunteer may still mean somebody else of that name.
    matches_existing = (
        bool(candidates or entry.person or entry.doubt or entry.refused_id) and not entry.is_new
    )
    if can_be_new and (line.new or matches_existing):
        options.append(("new", new_person))
    skip = t("重复了", "A repeat") if entry.doubt == "repeated" else t("跳过", "Skip")
    return [*options, ("skip", skip)]


def _explain_doubt(line: PersonLine, entry: LineOutcome, context: Context) -> list[str]:
    """Say why a line is asked about, where its options do not, and which details are not saved."""
    notes = []
    if entry.doubt in ("repeated", "former") and entry.details:
        notes.append(word_question(entry, entry.details.name, line.written))
    if entry.changes:
        values = describe_changes(entry.changes, context)
        notes.append(
            t(
                f"档案 → 签到表：{values}。档案不会改动，请在她的资料页修改。",
                f"On file → on the sheet: {values}. To change her profile, open its own page.",
            )
        )
    return notes


def can_confirm_adult(outcome: LineOutcome, context: Context) -> bool:
    """Check whether the refused person lacks an adult statement that the user may make.

    If nothing is known about somebody's age, a coordinator may state that she is an adult, which is
    stored as ``adult``. ``stated_age`` is the age that a guardian gave for a child.
    """
    if not (isinstance(outcome.refusal, AgeUnknown) and outcome.refused_id):
        return False
    person = context.store.people.get(outcome.refused_id)
    if not person or person["birth_date"] or person.get("stated_age") or person.get("adult"):
        return False
    return current().reaches("coordinator", person["organisation_path"])


def _new_person_refusal(details: PersonDetails, today: date) -> Refusal | None:
    try:
        check_new_person(details, today)
    except Refusal as refusal:
        return refusal
    return None


def _notes(
    line: PersonLine, entry: LineOutcome, obstacle: Refusal | None, today: date
) -> list[str]:
    """List the follow-up that a line needs."""
    notes = [str(REMEMBERED_NOTE)] if entry.is_remembered else []
    if count := count_companions(line.written):
        notes.append(
            t(
                f"“+{count}”未登记：同行的人请写出姓名，每人一行。",
                f"“+{count}” is not added. Write each companion's name on a separate line.",
            )
        )
    elif obstacle and entry.candidates and not entry.person:
        notes.append(t("如果是新人员：", "If this is someone new: ") + obstacle.text(language()))
    born = entry.person["birth_date"] if entry.person and entry.is_new else None
    if born and age_range(born, today).may_be_under(ADULT_AGE):
        notes.append(
            t(
                "未成年人：未满规定年龄（默认14周岁）的，须由妇联干部登记监护人同意。",
                "Minor: the office must record a guardian's consent for a child "
                "under the age limit (14 by default).",
            )
        )
    return notes


def _describe_details(details: PersonDetails) -> list[str]:
    """List the details in words that the parser reads back."""
    parts = [
        *details.words,
        details.sex and str(_LABELS[details.sex]),
        t(f"{details.age}岁", f"age {details.age}") if details.age else None,
        details.born and t(f"{details.born}出生", f"born {details.born}"),
        details.phone,
        details.number,
    ]
    return [part for part in parts if part]


def _describe_person(person: Document, details: PersonDetails | None, context: Context) -> str:
    organisation = context.store.replicas.organisation(person["organisation_id"]) or {}
    phone = format_phone(person["phone"], whole=False)
    parts = [person["name"], organisation.get("name"), phone, person["number"]]
    if details and (names := differences(details, person, context.today)):
        labels = [str(_LABELS[name]) for name in names]
        parts.append(t(f"{'、'.join(labels)}不一致", f"different {', '.join(labels)}"))
    return " · ".join(part for part in parts if part)
