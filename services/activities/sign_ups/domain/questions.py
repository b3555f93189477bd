"""An activity's sign-up form: the organiser's questions and the request for an emergency contact.

An answer stores the question's wording, so editing the form never changes what someone answered.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta

from services.activities.programme.domain.records import ActivityBase, SignUpForm
from services.activities.sign_ups.domain.records import Answer, EmergencyContact, SignUpChanges
from shared.refusal import Invalid

MAX_QUESTIONS = 10
MAX_OPTIONS = 20
CONTACT_MODES = ("off", "optional", "required")
CONTACT_RETENTION = timedelta(days=7)
FORM_FIELDS = ("answers", "emergency_contact")
"""The keys of a sign-up that hold responses. Erasure drops them; merges keep them private."""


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
    """Raised for an answer or emergency contact that the form does not ask for."""

    zh = "填写的内容中有报名表未要求的项目，报名表可能已修改。请核对后重新提交。"
    en = "You sent something the sign-up form does not ask for. It may have changed; check it."


class DuplicateQuestion(Invalid):
    zh = "问题“{question}”重复了。"
    en = "The question “{question}” appears twice."


@dataclass(frozen=True, slots=True)
class Responses:
    """A volunteer's input to a sign-up form; ``answers`` is keyed by question id."""

    answers: Mapping[str, str] = field(default_factory=dict)
    emergency_contact: EmergencyContact | None = None

    def limited_to(self, form: SignUpForm) -> "Responses":
        """Return the part that ``form`` asks for, as the dates of a series may differ."""
        asked = {question["question_id"] for question in form["questions"]}
        return Responses(
            {key: text for key, text in self.answers.items() if key in asked},
            None if form["emergency_contact"] == "off" else self.emergency_contact,
        )


def get_form(activity: ActivityBase) -> SignUpForm:
    return activity.get("sign_up_form") or {"questions": [], "emergency_contact": "off"}


def has_form(activity: ActivityBase) -> bool:
    form = get_form(activity)
    return bool(form["questions"]) or form["emergency_contact"] != "off"


def validate_responses(form: SignUpForm, responses: Responses) -> SignUpChanges:
    """Return the sign-up's fields. Raises AnswerMissing, UnknownOption, NotAsked."""
    if responses.limited_to(form) != responses:
        raise NotAsked()
    answers: list[Answer] = []
    for question in form["questions"]:
        key, text, options = question["question_id"], question["text"], question["options"]
        if answer := responses.answers.get(key):
            if options and answer not in options:
                choices = " / ".join(options)
                raise UnknownOption(field=f"answers.{key}", question=text, options=choices)
            answers.append({"question_id": key, "question": text, "answer": answer})
        elif question["required"]:
            raise AnswerMissing(field=f"answers.{key}", question=text)
    if form["emergency_contact"] == "required" and not responses.emergency_contact:
        raise EmergencyContactMissing(field="emergency_contact.name")
    return {"answers": answers, "emergency_contact": responses.emergency_contact}
