"""The view model of the review's side panel, which words one card as a question with answers.

A card (cards.py) has one of four kinds:

    options     pick one option, or enter a text
    tick        answer yes or no: Import column “电话” as “Phone”?
    checklist   answer several such ticks with checkboxes
    group       accept the first option of several similar questions

A tick's ``on`` and ``off`` hold the corrections (shared/imports/choices.py) that yes and no would
make, and the wording is chosen by what they change. form.py reads the form fields named here.

A card with a ``column`` decides which rows count by that column's values, which are in its ticks
under "counted", as {heading: {value: "keep" or "skip"}}. ``concerns`` has the number of rows and a
few names for each of a card's ``subjects``. In an option's text, " · " separates label and detail.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from shared.imports.columns import Column
from shared.imports.display import word_rows
from shared.imports.masking import mask_ids
from shared.imports.reading.annotations import COMMENTS_KEY
from shared.imports.reading.facets import label_value
from shared.imports.reading.unread_remarks import REMARKS_KEY
from shared.imports.reading.unused_text import KEY_PREFIX
from shared.imports.review.cards import Card
from shared.imports.review.model import Concern, tick_subject
from shared.imports.review.open_questions import OpenOption, OpenTick
from shared.pages.words import t

_MAX_BUTTONS = 5
_MAX_NAMES = 5
_MAX_NAMES_IN_TITLE = 2
_MAX_MEMBERS = 200
_MIN_UNDECIDED_AT_ONCE = 4
_FIRST_QUESTION = re.compile(r"((?:“[^”]*”|[^？?“])*[？?])\s*(.*)", re.S)


class Answer(NamedTuple):
    """A button, or in a checklist a checkbox that ``is_proposed`` ticks."""

    name: str
    value: str
    label: str
    detail: str = ""
    is_proposed: bool = False


class CardView(NamedTuple):
    title: str
    about: str = ""
    """The people or rows concerned."""
    note: str = ""
    quoted: Sequence[str] = ()
    """The readings that the answer accepts."""
    unsure: Sequence[Answer] = ()
    """The unticked proposals, which stand above the ``checklist``."""
    checklist: Sequence[Answer] = ()
    answers: Sequence[Answer] = ()
    others: Sequence[tuple[str, str]] = ()
    """The values and labels of the options in a long list that get no button."""
    others_field: str = ""
    shortcuts: Sequence[Answer] = ()
    typed: str = ""
    """The name of the field for a typed answer."""
    has_advice: bool = True
    """False for a text that nothing understood, so that no answer is shown as the better one."""


class CardWriter:
    """Words cards in the user's language."""

    def __init__(self, concerns: Mapping[str, Concern], fields: Mapping[str, Column]) -> None:
        self._concerns = concerns
        self._fields = fields

    def write(self, card: Card) -> CardView:
        writers = {
            "options": self._write_options,
            "tick": self._write_tick,
            "checklist": self._write_checklist,
            "group": self._write_group,
        }
        return writers[card.kind](card)

    def _write_options(self, card: Card) -> CardView:
        question = card.question
        title, note = split_question(_text(question))
        if not (question["options"] or question["typed"] or note):
            note = t(
                "请在表格中该列上方的下拉框里，选择这一列是什么内容。",
                "Use the drop-down above that column to say what it holds.",
            )
        answers = []
        shortcuts = []
        for number, option in enumerate(question["options"]):
            label, _, detail = _text(option).partition(" · ")
            answer = Answer(f"answer_{card.number}", str(number), label, detail)
            if number == 0 and question.get("is_proposal"):
                answers.append(answer._replace(name="confirm", value=card.key, is_proposed=True))
            elif question["key"].startswith("value of ") and "rows" in option["choices"]:
                shortcuts.append(answer)
            else:
                answers.append(answer)
        others = []
        if len(answers) > _MAX_BUTTONS:
            others = [item for item in answers if _is_one_of_many(item, question["options"])]
        about = self._word_concerned(card.subjects)
        if not about and question["count"]:
            about = word_rows(question["rows"], 3)
        # Do not repeat names that the title already has.
        elif self._word_names(card.subjects) in title:
            about = ""
        return CardView(
            title,
            about,
            note,
            answers=[answer for answer in answers if answer not in others],
            others=[(answer.value, answer.label) for answer in others],
            others_field=f"answer_{card.number}",
            shortcuts=shortcuts,
            typed=f"typed_{card.number}" if question["typed"] else "",
        )

    def _write_tick(self, card: Card) -> CardView:
        tick = card.question["ticks"][card.ticks[0]]
        field = f"tick_{card.number}_{card.ticks[0]}"
        is_about_text = any(key.startswith(KEY_PREFIX) for key in tick["on"].get("confirmed", ()))
        is_about_rows = bool(card.column or tick["off"].get("rows") or is_about_text)
        is_about_blanks = bool(tick["on"].get("blanks"))
        if is_about_rows:
            labels = {"on": t("导入", "Import"), "off": t("不导入", "Leave out")}
        elif is_about_blanks or self._ask_about_meaning(tick):
            labels = {"on": t("是", "Yes"), "off": t("不是", "No")}
        else:
            labels = {"on": t("对", "Yes"), "off": t("不对", "No")}
        answers = [Answer(field, value, label) for value, label in labels.items()]
        if not tick["is_open"]:
            proposed = answers.pop(0 if tick["is_on"] else 1)
            answers.insert(0, proposed._replace(name="confirm", value=card.key, is_proposed=True))
        view = CardView(
            _text(card.question),
            self._word_concerned(card.subjects),
            quoted=[_text(tick)],
            answers=answers,
            shortcuts=_offer_rest(card) if tick["is_open"] else (),
            has_advice=card.question["key"] not in (REMARKS_KEY, COMMENTS_KEY),
        )
        if len(values := tick["off"].get("counted", {}).get(card.column, ())) == 1:
            return self._ask_about_value(card, next(iter(values)), view)
        if is_about_rows:
            return view._replace(title=t("这些行是否导入？", "Import these rows?"))
        question, mark, note = _text(tick).rpartition(t("？", "?"))
        if is_about_blanks and mark:  # 曹俊未填所在村，是否与上一行相同（桥头村）？如不是，……
            return view._replace(title=question + mark, note=note.strip(), quoted=(), about="")
        return view._replace(title=self._ask_about_meaning(tick) or view.title)

    def _ask_about_value(self, card: Card, value: str, view: CardView) -> CardView:
        """Word a value by name: 杨丽的备注是“已退出”，是否导入？"""
        column = card.column
        zh, en = label_value(value)
        if value and zh[:1] == value[:1]:  # the cell's text, and not a description of it
            zh = f"是“{zh}”"
            en = f"“{en}”"
        concern = self._concerns.get(card.subjects[0])
        view = view._replace(quoted=(), note=_word_implied(card))
        if concern and 0 < len(concern["names"]) == concern["rows"] <= _MAX_NAMES_IN_TITLE:
            names = t("、", " and ").join(concern["names"])
            title = t(
                f"{names}的{column}{zh}，是否导入？", f"Import {names}, whose “{column}” is {en}?"
            )
            return view._replace(title=title, about="")
        title = t(f"“{column}”{zh}的行，是否导入？", f"Import the rows whose “{column}” is {en}?")
        return view._replace(title=title)

    def _ask_about_meaning(self, tick: OpenTick) -> str:
        """Word a tick that gives one column a field, or return "" for any other."""
        fields = {
            *tick["on"].get("headings", {}).values(),
            *tick["on"].get("confirmed", {}).values(),
        }
        headings = tick["off"].get("headings", {})
        if len(headings) != 1 or len(fields) != 1 or not fields <= self._fields.keys():
            return ""
        heading = mask_ids(next(iter(headings)))
        field = self._fields[fields.pop()]
        return t(
            f"“{heading}”一列按“{field.zh}”导入吗？", f"Import column “{heading}” as “{field.en}”?"
        )

    def _write_checklist(self, card: Card) -> CardView:
        question = card.question
        checklist = []
        for number in card.ticks:
            tick = question["ticks"][number]
            values = [*tick["off"].get("counted", {}).get(card.column, ())]
            label = t(*label_value(values[0])) if len(values) == 1 else _text(tick)
            names = self._word_names([tick_subject(question["key"], number)])
            if not (names or values):
                label, _, names = label.partition(" · ")
            field = f"tick_{card.number}_{number}"
            checklist.append(Answer(field, "on", label, names, tick["is_on"]))
        unsure = []
        if card.column:
            title = t(
                f"按“{card.column}”列，导入哪些行？", f"By “{card.column}”, which rows count?"
            )
            note = t(
                "未勾选的那些行不会导入。勾选的按表中所写导入，如需改动，请在表格中修改该行。",
                "Rows with an unticked value are left out. The others are imported as written, "
                "unless you correct them in the sheet.",
            )
        else:
            title = _text(question)
            note = t("对的请勾选，不对的请取消。", "Tick what is right, and untick what is not.")
            if question.get("is_proposal"):
                unsure = [item for item in checklist if not item.is_proposed]
            if unsure:
                checklist = [item for item in checklist if item.is_proposed]
                note = t(
                    "以下几项系统不能确定，对的请勾选：",
                    "These are uncertain. Tick those that are right:",
                )
        accept = Answer("confirm", card.key, t("确定", "Confirm"), is_proposed=True)
        return CardView(title, note=note, unsure=unsure, checklist=checklist, answers=[accept])

    def _write_group(self, card: Card) -> CardView:
        members = card.questions
        label = t(*card.question.get("group") or ())
        quoted = [_text(question["options"][0]) for question in members[:_MAX_MEMBERS]]
        if len(set(quoted)) < len(quoted):  # the options are alike, so the questions tell more
            quoted = [split_question(_text(question))[0] for question in members[:_MAX_MEMBERS]]
        count = t(f"共 {len(members)} 项", f"{len(members)} in all")
        return CardView(
            label + t("？", "?"),
            self._word_concerned(card.subjects),
            quoted=quoted,
            answers=[Answer(f"group_{card.number}", "on", label, count)],
        )

    def _word_concerned(self, subjects: Sequence[str]) -> str:
        names = self._word_names(subjects)
        return names and t(f"涉及{names}", f"Concerns {names}")

    def _word_names(self, subjects: Sequence[str]) -> str:
        """Name the first people of some subjects: 赵小红、徐美华, or 赵小红、徐美华等 12 行."""
        concerns = [self._concerns[subject] for subject in subjects if subject in self._concerns]
        names = [*dict.fromkeys(name for concern in concerns for name in concern["names"])]
        text = t("、", ", ").join(names[:_MAX_NAMES])
        if len(names) <= _MAX_NAMES:
            return text
        rows = sum(concern["rows"] for concern in concerns)
        return t(f"{text}等 {rows:,} 行", f"{text} and others ({rows:,} rows)")


def split_question(text: str) -> tuple[str, str]:
    """Split a text after its first question mark that stands outside quotation marks."""
    match = _FIRST_QUESTION.fullmatch(text)
    return (match[1], match[2]) if match else (text, "")


def _text(words: Mapping[str, Any]) -> str:
    return t(words["zh"], words["en"])


def _is_one_of_many(answer: Answer, options: Sequence[OpenOption]) -> bool:
    """Check for an option that nothing sets apart, such as one of thirty villages."""
    if answer.detail or answer.is_proposed:
        return False
    parts = options[int(answer.value)]["choices"].keys()
    alike = (
        item for item in options if item["choices"].keys() == parts and " · " not in item["zh"]
    )
    return sum(1 for _ in alike) >= _MAX_BUTTONS - 1


def _word_implied(card: Card) -> str:
    """Name the values that are imported whatever the answer is. Blank cells go without saying."""
    ticks = (card.question["ticks"][number] for number in card.implied)
    values = [value for tick in ticks for value in tick["off"]["counted"][card.column] if value]
    labels = [t(*label_value(value)) for value in values[:_MAX_NAMES]]
    text = t("、", ", ").join(labels) + " …" * (len(values) > _MAX_NAMES)
    return text and t(f"其余各行照常导入：{text}", f"The other rows are imported: {text}")


def _offer_rest(card: Card) -> list[Answer]:
    """Offer one button that accepts all of a question's undecided ticks, if there are many."""
    count = sum(tick["is_open"] for tick in card.question["ticks"])
    if count < _MIN_UNDECIDED_AT_ONCE:
        return []
    label = t(f"这 {count} 项都已看过，全部接受", f"I have read all {count}: accept them")
    return [Answer(f"rest_{card.number}", "on", label)]
