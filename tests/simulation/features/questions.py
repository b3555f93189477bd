"""Organisers change their sign-up forms after people have answered."""

from tests.simulation.feature import Feature
from tests.simulation.features.programme import find_activities, pick_manager, read_form
from tests.simulation.features.responses import (
    OPTIONS,
    WORDINGS,
    ask_questions,
    build_question,
    topic_of,
)

feature = Feature(needs=["sign_ups"])


def _questions_of(activity) -> list[dict]:
    return (activity.row.get("sign_up_form") or {}).get("questions", [])


def _pick_question(county, turn, has_options=False):
    """Choose an activity and a question. Return also the prefix of the question's fields."""
    candidates = [row for row in find_activities(county, "published") if _questions_of(row)]
    activity = turn.pick("activity", candidates)
    questions = _questions_of(activity)
    fitting = [row for row in questions if row["options"] or not has_options]
    question = turn.pick("question", fitting, topic_of)
    return activity, question, f"questions.{questions.index(question)}"


def _pick_new_topic(turn, activity) -> str:
    asked = [*map(topic_of, _questions_of(activity))]
    return turn.pick("new question", [topic for topic in WORDINGS if topic not in asked])


def _fields_for(prefix: str, topic: str) -> dict[str, str]:
    row = build_question(topic)
    return {f"{prefix}.text": row["text"], f"{prefix}.options": "\n".join(row["options"])}


def _save(county, turn, activity, change: str, fields: dict[str, str]):
    """Change these fields on the page "Sign-up form", and leave the others as they are shown."""
    organiser, path = pick_manager(county, turn, activity), f"/organise/{activity.id}/questions"
    turn.say(f"{organiser} {change} in {activity}")
    county.post_page(organiser, path, read_form(county, organiser, path, "questions") | fields)


@feature.action(weight=3)
def reword_question(county, turn):
    activity, question, prefix = _pick_question(county, turn)
    topic = topic_of(question)
    (text,) = set(WORDINGS[topic]) - {question["text"]}
    fields = {f"{prefix}.text": text, f"{prefix}.reworded": "on"}
    _save(county, turn, activity, f"rewords the question on {topic}", fields)


@feature.action(weight=2)
def change_options(county, turn):
    activity, question, prefix = _pick_question(county, turn, has_options=True)
    name = turn.pick("options", [key for key in OPTIONS if OPTIONS[key] != question["options"]])
    fields = {f"{prefix}.options": "\n".join(OPTIONS[name])}
    _save(county, turn, activity, f"offers the {name} options for {topic_of(question)}", fields)


@feature.action()
def replace_question(county, turn):
    activity, question, prefix = _pick_question(county, turn)
    topic = _pick_new_topic(turn, activity)
    change = f"asks about {topic} instead of {topic_of(question)}"
    _save(county, turn, activity, change, _fields_for(prefix, topic))


@feature.action(weight=0.5)
def remove_question(county, turn):
    activity, question, prefix = _pick_question(county, turn)
    fields = {f"{prefix}.text": "", f"{prefix}.options": ""}
    _save(county, turn, activity, f"removes the question on {topic_of(question)}", fields)


@feature.action()
def add_question(county, turn):
    activity = turn.pick("activity", find_activities(county, "published", "draft"))
    topic, prefix = _pick_new_topic(turn, activity), f"questions.{len(_questions_of(activity))}"
    is_required = turn.chance("required", 0.3)
    fields = _fields_for(prefix, topic) | ({f"{prefix}.required": "on"} if is_required else {})
    _save(county, turn, activity, f"asks about {topic}{', required,' * is_required}", fields)


@feature.action()
def change_contact_rule(county, turn):
    activity = turn.pick("activity", find_activities(county, "published"))
    rule = turn.pick("rule", ("optional", "off", "required"))
    _save(county, turn, activity, f"sets the emergency contact {rule}", {"emergency_contact": rule})


@feature.action(weight=0.5)
def replace_form(county, turn):
    activity = turn.pick("activity", find_activities(county, "published", "draft"))
    organiser, topic = pick_manager(county, turn, activity), turn.pick("question", WORDINGS)
    turn.say(f"{organiser} replaces the form of {activity} with one on {topic}")
    ask_questions(county, organiser, activity.id, [topic])
