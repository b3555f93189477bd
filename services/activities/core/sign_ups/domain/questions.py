"""An activity's sign-up form: the organiser's questions and the request for an emergency contact.

Questions and options keep their ids when they are reworded. An answer stores the wording that was
answered, so editing the form never changes what someone answered.

After two profiles are merged, a sign-up can have two answers to one question, such as sizes M and
L. The volunteer *settles* it by giving one.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Final

from services.activities.core.programme.domain.records import (
    ActivityBase,
    SignUpForm,
    SignUpQuestion,
)
from services.activities.core.sign_ups.domain.records import (
    Answer,
    EmergencyContact,
    SignUp,
    SignUpChanges,
)
from shared.language.stored_texts import REMARK
from shared.refusal import Invalid

MAX_QUESTIONS = 10
MAX_ANSWERS = 100  # in one request, which may repeat those to removed questions
MAX_OPTIONS = 20
CONTACT_MODES = ("off", "optional", "required")
CONTACT_RETENTION = timedelta(days=7)  # after the shift's end, when the contact is deleted
FORM_FIELDS: Final = ("answers", "emergency_contact")
"""The keys of a sign-up that hold responses. Erasure drops them; merges keep them private."""
REMARK_ID: Final = "0" * 24
"""The question id of a remark from a pasted list, which is stored and erased like an answer."""


class AnswerMissing(Invalid):
    zh = "请回答：{question}"
    en = "Answer the question “{question}”."


class EmergencyContactMissing(AnswerMissing):
    zh = "请填写紧急联系人的姓名和电话。"
    en = "Enter the name and phone number of an emergency contact."


class UnknownOption(Invalid):
    zh = "“{question}”只能选择：{options}。"
    en = "For “{question}”, choose one of: {options}."


class NotAsked(Invalid):
    zh = "报名表可能刚被修改，您填写的部分内容已不再需要。请核对后重新提交。"
    en = (
        "The sign-up form may have changed: it does not ask for something that you sent. Check "
        "it and submit again."
    )


class DuplicateQuestion(Invalid):
    zh = "问题“{question}”重复了。"
    en = "The question “{question}” appears twice."


@dataclass(frozen=True, slots=True)
class Responses:
    """A volunteer's input to a sign-up form; ``answers`` is keyed by question id.

    After a merge, ``settled_ids`` are the questions whose answer replaces all the stored ones, and
    ``removed_contacts`` the merged profiles whose emergency contact is no longer wanted.
    """

    answers: Mapping[str, str] = field(default_factory=dict)
    emergency_contact: EmergencyContact | None = None
    settled_ids: Collection[str] = ()
    removed_contacts: Collection[str] = ()

    def as_shown(self, typed: SignUpForm, shown: SignUpForm) -> "Responses":
        """Return the responses with each option that was sent as typed in its cleaned wording.

        A program may have stored 陈丽华的车, which volunteers read as 一名志愿者的车.
        """
        answers = dict(self.answers)
        for question, cleaned in zip(typed["questions"], shown["questions"], strict=True):
            key = question["question_id"]
            wordings = dict(zip(question["options"], cleaned["options"], strict=True))
            if answers.get(key) in wordings and answers[key] not in cleaned["options"]:
                answers[key] = wordings[answers[key]]
        return replace(self, answers=answers)

    def limited_to(self, form: SignUpForm) -> "Responses":
        """Return the part that ``form`` asks for, as the dates of a series may differ."""
        asked = {question["question_id"] for question in form["questions"]}
        return Responses(
            {key: text for key, text in self.answers.items() if key in asked},
            None if form["emergency_contact"] == "off" else self.emergency_contact,
        )


class OptionIdsUnmatched(Invalid):
    zh = "“{question}”的选项编号须与选项一一对应。"
    en = "For “{question}”, give one id, or null, for each option."


def get_form(activity: ActivityBase) -> SignUpForm:
    return activity.get("sign_up_form") or {"questions": [], "emergency_contact": "off"}


def has_form(activity: ActivityBase) -> bool:
    form = get_form(activity)
    return bool(form["questions"]) or form["emergency_contact"] != "off"


def get_option_ids(question: SignUpQuestion | None) -> dict[str, str]:
    """Return a question's option ids by their texts."""
    return dict(zip(question["options"], question["option_ids"], strict=True)) if question else {}


def current_wording(answer: Answer, question: SignUpQuestion | None) -> str:
    """Return the answer, or the present text of the chosen option if that was reworded."""
    chosen = answer.get("option_id")  # absent if only the text is known
    texts = (text for text, key in get_option_ids(question).items() if key == chosen)
    return next(texts, answer["answer"])


def answers_to(question_id: str, row: SignUp) -> list[Answer]:
    """Return a sign-up's answers to one question; merged profiles may have given several."""
    return [answer for answer in row.get("answers", ()) if answer["question_id"] == question_id]


def with_remark(row: SignUp, text: str) -> SignUpChanges:
    """Return the sign-up's answers with ``text`` in place of any earlier remark."""
    others = [answer for answer in row.get("answers", ()) if answer["question_id"] != REMARK_ID]
    remark: Answer = {"question_id": REMARK_ID, "question": REMARK, "answer": text}
    return {"answers": [*others, remark]}


def conflicting_answers(row: SignUp) -> dict[str, list[str]]:
    """Return the answers, by question id, where merged profiles answered differently."""
    texts: dict[str, list[str]] = {}
    for answer in row.get("answers", ()):
        if answer["answer"] not in texts.setdefault(answer["question_id"], []):
            texts[answer["question_id"]].append(answer["answer"])
    return {key: given for key, given in texts.items() if len(given) > 1}


def validate_responses(form: SignUpForm, responses: Responses) -> SignUpChanges:
    """Return a new sign-up's fields. Raises AnswerMissing, UnknownOption, NotAsked."""
    if responses.limited_to(form) != responses:
        raise NotAsked()
    return revise_responses(form, {}, responses, FORM_FIELDS)


def revise_responses(
    form: SignUpForm, row: SignUp, responses: Responses, parts: Collection[str]
) -> SignUpChanges:
    """Return the sign-up's responses with the ``parts`` (of FORM_FIELDS) replaced.

    Raises AnswerMissing, UnknownOption, NotAsked.
    """
    answers = row.get("answers", [])
    contact = row.get("emergency_contact")
    if "answers" in parts:
        answers = _revise_answers(form, row, responses)
    if "emergency_contact" in parts:
        # A contact that is no longer asked for may be kept or removed, but not changed.
        if form["emergency_contact"] == "off" and responses.emergency_contact not in (
            None,
            contact,
        ):
            raise NotAsked()
        contact = responses.emergency_contact
        if form["emergency_contact"] == "required" and not contact:
            raise EmergencyContactMissing(field="emergency_contact.name")
    return {"answers": answers, "emergency_contact": contact}


def _revise_answers(form: SignUpForm, row: SignUp, responses: Responses) -> list[Answer]:
    """Replace the answers. An unchanged one keeps its wording.

    An answer to a question that is no longer asked stays unless the input names it. Of several
    answers from merged profiles, a new text replaces the first, or all if the question is settled,
    and a blank clears them all.
    """
    texts = responses.answers
    asked = {question["question_id"]: question for question in form["questions"]}
    keys = dict.fromkeys([*asked, *(answer["question_id"] for answer in row.get("answers", ()))])
    if texts.keys() - keys:
        raise NotAsked()
    answers: list[Answer] = []
    for key in keys:
        question = asked.get(key)
        stored = answers_to(key, row)
        text = texts.get(key)
        if key in responses.settled_ids:
            chosen = [
                old for old in stored if text in (old["answer"], current_wording(old, question))
            ]
            stored = (chosen or stored)[:1]
        others = [answer for answer in stored[1:] if answer["answer"] != text]
        is_unchanged = stored and text in (
            stored[0]["answer"],
            current_wording(stored[0], question),
        )
        # ``question`` is None if it was removed from the form, and ``text`` if it was not sent.
        # Where no branch applies, the answer is deleted.
        if is_unchanged or (question is None and text is None):
            answers += stored
        elif question and text:
            answers += [_build_answer(question, text), *others]
        elif text:
            answers += [{"question_id": key, "question": stored[0]["question"], "answer": text}]
            answers += others
        elif question and question["required"]:
            raise AnswerMissing(field=f"answers.{key}", question=question["text"])
    return answers


def _build_answer(question: SignUpQuestion, text: str) -> Answer:
    key = question["question_id"]
    option_ids = get_option_ids(question)
    answer: Answer = {"question_id": key, "question": question["text"], "answer": text}
    if not option_ids:
        return answer
    if text not in option_ids:
        choices = " / ".join(option_ids)
        raise UnknownOption(field=f"answers.{key}", question=question["text"], options=choices)
    return {**answer, "option_id": option_ids[text]}


def get_responses(row: SignUp) -> SignUpChanges:
    return {"answers": row.get("answers", []), "emergency_contact": row.get("emergency_contact")}


def apply_edit(row: SignUp, before: SignUp, after: SignUp) -> SignUpChanges:
    """Return the responses of ``row`` with only what changed from ``before`` to ``after``.

    If the edit settled on an answer that only another profile gave, ``row`` keeps its own.

    This carries an edit from one sign-up to another, such as from a guardian's to her child's. If
    she changes only the shirt size, the child gets that size and keeps her other answers.
    """
    old = before.get("answers", [])
    new = after.get("answers", [])
    added = [answer for answer in new if answer not in old]
    # The questions that gained or lost an answer.
    edited = {
        answer["question_id"] for answer in (*added, *old) if answer not in new or answer in added
    }
    kept = [
        answer
        for answer in row.get("answers", ())
        if answer["question_id"] not in edited or (answer in new and answer not in added)
    ]
    # The questions that are still answered after the edit, but would now be blank in ``row``.
    lacking = {answer["question_id"] for answer in new} - {
        answer["question_id"] for answer in (*kept, *added)
    }
    kept += [answer for answer in row.get("answers", ()) if answer["question_id"] in lacking]
    is_contact_edited = before.get("emergency_contact") != after.get("emergency_contact")
    return {
        "answers": [*kept, *added],
        "emergency_contact": (after if is_contact_edited else row).get("emergency_contact"),
    }


def form_for_editing(form: SignUpForm, row: SignUp) -> SignUpForm:
    """Return the form with the sign-up's answered questions and options that were removed."""
    by_id = {question["question_id"]: question for question in form["questions"]}
    for answer in row.get("answers", ()):
        key = answer["question_id"]
        question = by_id.setdefault(
            key,
            {
                "question_id": key,
                "text": answer["question"],
                "options": [],
                "option_ids": [],
                "required": False,
            },
        )
        text = current_wording(answer, question)
        if question["options"] and text not in question["options"]:
            by_id[key] = {
                **question,
                "options": [*question["options"], text],
                # The empty id only keeps both lists equally long.
                "option_ids": [*question["option_ids"], ""],
            }
    return {**form, "questions": list(by_id.values())}
