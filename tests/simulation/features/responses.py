"""The questions that organisers ask, and the private texts with which volunteers answer them.

A *topic* identifies a question through all its wordings; the emergency contact is one more topic.
"""

from dataclasses import dataclass
from functools import partial

from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.simulation.feature import Turn
from tests.simulation.features.programme import find_activities, managers_of, series_of

CONTACT, CONTACT_PHONE = "emergency contact", "13800001111"
WORDINGS = {
    "diet": ("饮食禁忌？", "有什么忌口？"),
    "vest size": ("马甲尺码？", "需要多大的马甲？"),
    "health": ("健康状况？", "身体情况如何？"),
    "transport": ("如何到场？", "您怎么来？"),
}
OPTIONS = {
    "original": ["小号", "大号"],
    "reworded": ["小号（S）", "大号（L）"],
    "other": ["均码", "童装"],
}


def topic_of(question: dict) -> str:
    return next(topic for topic, texts in WORDINGS.items() if question["text"] in texts)


def meaning_of(answer: str) -> str:
    """Return an answer without the part by which its option may have been reworded."""
    return answer.partition("（")[0]


def build_question(topic: str) -> dict:
    return {"text": WORDINGS[topic][0], "options": OPTIONS["original"] * (topic == "vest size")}


def ask_questions(
    county: County, organiser: Person, activity_id: str, topics=("diet", "vest size")
):
    """Give an activity a form with optional questions and an optional emergency contact."""
    questions, route = [*map(build_question, topics)], f"PUT activities/{activity_id}/sign-up-form"
    county.call(organiser, route, questions=questions, emergency_contact="optional")


@dataclass
class Form:
    """An activity's sign-up form as one volunteer fills it in. ``questions`` are by topic."""

    county: County
    author: Person
    activity: dict
    family: tuple[Person, ...] = ()
    new_child: str = ""  # the label of a child whose profile this sign-up creates

    def __post_init__(self) -> None:
        form = self.activity.get("sign_up_form") or {"questions": [], "emergency_contact": "off"}
        self.questions = {topic_of(question): question for question in form["questions"]}
        self.topics = [*self.questions, *[CONTACT] * (form["emergency_contact"] != "off")]
        self.required = [topic for topic, row in self.questions.items() if row["required"]]
        self.required += [CONTACT] * (form["emergency_contact"] == "required")

    def pick_topics(self, turn: Turn) -> list[str]:
        """Choose the topics to answer: the required ones, and most others."""
        return [row for row in self.topics if row in self.required or turn.chance(row, 0.65)]

    def write(self, topic: str) -> str:
        """Return one of the topic's options, or else a new private text."""
        if topic != CONTACT and (options := self.questions[topic]["options"]):
            return options[self.county.step_number % len(options)]
        labels = [self.new_child, *(person.label for person in (self.author, *self.family))]
        may_read = partial(_may_read, topic, labels, self.activity["_id"])
        kind = "an emergency contact" if topic == CONTACT else "an answer"
        return self.county.private_text(kind, self.author, may_read)

    def why_hidden(self, topic: str) -> str:
        """Say why the form does not show an earlier answer on this topic."""
        if topic not in self.topics:
            return "its question is no longer asked"
        return (
            f"its {'options or question were' if topic == 'vest size' else 'question was'} changed"
        )

    def as_body(self, texts: dict[str, str]) -> dict:
        """Return the texts, given by topic, as the API takes them."""
        asked = [topic for topic in texts if topic != CONTACT]
        body = {"answers": {self.questions[topic]["question_id"]: texts[topic] for topic in asked}}
        if CONTACT in texts:
            body["emergency_contact"] = {"name": texts[CONTACT], "phone": CONTACT_PHONE}
        return body


def _may_read(topic, family_labels, activity_id, county, reader) -> bool:
    """Allow the family and the holders of its accounts, and the staff whom the manual names."""
    for member in (person for person in county.people if person.label in family_labels):
        if reader.woman == member.woman or reader is county.holder(member):
            return True
    (activity,) = find_activities(county, _id=activity_id)
    for week in series_of(county, activity.row):
        managers = managers_of(county, week.row)
        if reader is county.holder(managers[0]) or (
            topic != CONTACT and (reader in managers or _works_for_host(county, reader, week.row))
        ):
            return True
    return False


def _works_for_host(county: County, reader: Person, activity: dict) -> bool:
    """Check for a role at or above the host, which keeps its past activities after a merger."""
    grants = county.profile(reader)["grants"]
    return any(grant["organisation_id"] in activity["organisation_path"] for grant in grants)
