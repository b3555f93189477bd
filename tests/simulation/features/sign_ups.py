"""Volunteers sign up alone, as a family or for a series, change their answers, and cancel."""

from tests.simulation.feature import Feature
from tests.simulation.features.intentions import (
    ACTIVE,
    intentions_behind,
    load_people,
    own_intention,
    track,
)
from tests.simulation.features.programme import (
    build_shift,
    find_sign_ups,
    pick_volunteer,
    publish,
    read_form,
    upcoming_shifts,
)
from tests.simulation.features.responses import (
    CONTACT,
    CONTACT_PHONE,
    Form,
    ask_questions,
    meaning_of,
)

feature = Feature(needs=["activities", "merges"])


@feature.setup
def publish_two_small_activities(county):
    """Start with a first-come activity of two shifts, and one whose organiser chooses."""
    for label, name, mode, days, places in (
        ("the clean-up", "Hill coordinator Sun", "first_come", (60, 61), 4),
        ("the fair", "River coordinator He", "organiser_chooses", (62,), 2),
    ):
        organiser = county.person(name)
        shifts = [build_shift(county.from_now(days=day), places=places) for day in days]
        host = county.organisation(organiser.organisation)
        activity = publish(county, organiser, host, label, shifts=shifts, mode=mode)
        ask_questions(county, organiser, activity["activity_id"])


@feature.setup
def fill_the_first_shifts(county):
    """Start with a full shift, a waitlist, a family and applications, all with answers."""
    county.expire_tokens()
    for label, family in (
        ("shift 1 of the clean-up", ["Mei"]),
        ("shift 1 of the clean-up", ["Fang", "Fang's child"]),
        ("shift 1 of the clean-up", ["Mei's namesake"]),
        ("shift 1 of the clean-up", ["Mei's duplicate"]),
        ("shift 1 of the clean-up", ["Fang's duplicate"]),
        ("shift 1 of the fair", ["Mei's duplicate"]),
        ("shift 1 of the fair", ["Lan"]),
    ):
        shift = next(row for row in upcoming_shifts(county) if row.label == label)
        person, *children = map(county.person, family)
        form = Form(county, person, shift.activity, tuple(children))
        _submit(form, f"POST shifts/{shift.id}/sign-ups", form.topics, shift["roles"][0])


def _submit(form, route, topics, role):
    texts = {topic: form.write(topic) for topic in topics}
    body = {"role_id": role["role_id"], "child_ids": [child.id for child in form.family]}
    activity = form.county.db.activities["activities"].find_one(
        {"shifts.shift_id": route.split("/")[1]}
    )
    if (texts_by_version := activity.get("agreements")) and texts_by_version[-1]:
        body["agreement_version"] = len(texts_by_version)
    with track(form.county, "signs up", [form.author, *form.family], texts):
        form.county.call(form.author, route, **body | form.as_body(texts))


def sign_up(county, turn, person, shift, children=(), *, is_series=False):
    """Fill in the form, describe that and sign up."""
    role = turn.pick("role", shift["roles"], lambda row: row["name"])
    form = Form(county, person, shift.activity, tuple(children))
    topics = form.pick_topics(turn)
    company = "".join(f" with {child}" for child in children)
    given = f", giving her {' and '.join(topics)}" if topics else ""
    turn.say(f"{person} signs up{company} for {shift}{' and later weeks' * is_series}{given}")
    _submit(form, f"POST shifts/{shift.id}{'/series' * is_series}/sign-ups", topics, role)


def pick_family(county, turn):
    """Choose a child, and an account of her mother or one that may have been linked to her."""
    child = turn.pick("child", [person for person in county.people if person.guardian])
    mother = county.person(child.guardian)
    others = [person for person in county.volunteers if person is not child]
    if turn.chance("other guardian", 0.15):
        return turn.pick("guardian", others), [child]
    return county.holder(mother), [child]


def pick_own_sign_up(county, turn, **query):
    """Choose an active sign-up for a shift that has not ended, and its volunteer."""
    row = turn.pick("sign-up", find_sign_ups(county, *ACTIVE, end={"$gt": county.now}, **query))
    return row, county.person(row["volunteer_id"]), county.label_of(row["shift_id"])


@feature.action(weight=6)
def sign_up_alone(county, turn):
    person = pick_volunteer(county, turn)
    taken = {row["shift_id"] for row in find_sign_ups(county, *ACTIVE, volunteer_id=person.id)}
    shifts = [shift for shift in upcoming_shifts(county) if shift.id not in taken]
    sign_up(county, turn, person, turn.pick("shift", shifts))


@feature.action(weight=2)
def sign_up_as_family(county, turn):
    guardian, children = pick_family(county, turn)
    sign_up(county, turn, guardian, turn.pick("shift", upcoming_shifts(county)), children)


@feature.action(weight=5)
def withdraw(county, turn):
    cancel_own(county, turn)


def cancel_own(county, turn, **query):
    row, person, shift = pick_own_sign_up(county, turn, **query)
    turn.say(f"{person} cancels her sign-up for {shift}")
    with track(county, "gives up"):
        county.call(person, f"POST sign-ups/{row.id}/withdraw")


def _family_of(county, row) -> tuple:
    """Return everybody in the sign-up's family, who share its answers."""
    guardian_id = row.row.get("guardian_id")
    rows = find_sign_ups(county, shift_id=row["shift_id"], guardian_id=guardian_id or "")
    return tuple(county.person(member["volunteer_id"]) for member in rows)


@feature.action(weight=5)
def edit_one_answer(county, turn):
    """Change one field of "Edit your answers", and any required one that is blank."""
    row, person, shift = pick_own_sign_up(county, turn)
    form = Form(county, person, row.activity, _family_of(county, row))
    chosen = turn.pick("topic", form.topics)
    turn.say(f"{person} changes her {chosen} for {shift}, on the page")
    path, texts, overwritten = f"/my/shifts/{row.id}/answers", {}, []
    fields = read_form(county, person, path, "answers")
    names = {topic: f"answers.{item['question_id']}" for topic, item in form.questions.items()}
    for topic, name in (names | {CONTACT: "emergency_contact.name"}).items():
        if topic == chosen or (topic in form.required and not fields.get(name)):
            overwritten.append(meaning_of(fields.get(name, "")))
            fields[name] = texts[topic] = form.write(topic)
    if CONTACT in texts:
        fields["emergency_contact.phone"] = CONTACT_PHONE
    county.post_page(person, path, fields)
    for intention in _note_edit(county, row, texts, overwritten):
        for topic, text in intention.texts.items():
            if (
                text in str(row.row.get("answers")) + str(row.row.get("emergency_contact"))
                and text not in fields.values()
            ):
                intention.hidden.setdefault(topic, form.why_hidden(topic))


@feature.action(weight=0.7)
def replace_answers(county, turn):
    row, person, shift = pick_own_sign_up(county, turn)
    form = Form(county, person, row.activity, _family_of(county, row))
    topics = form.pick_topics(turn)
    turn.say(f"{person} replaces her answers for {shift} with {' and '.join(topics) or 'none'}")
    texts = {topic: form.write(topic) for topic in topics}
    county.call(person, f"PUT sign-ups/{row.id}/answers", **form.as_body(texts))
    _note_edit(county, row, texts)


def _note_edit(county, row, texts, overwritten=None) -> list:
    """Note the new texts, which replace those ``overwritten`` or else all. Return the intentions.

    Another woman whose account the author holds must get her own texts back with an undo.
    """
    own, woman = own_intention(county, row), county.person(row["volunteer_id"]).woman
    intentions = intentions_behind(county, row, load_people(county))
    for intention in intentions:
        is_hers = county.person(intention.person_id).woman == woman
        for topic, text in list(intention.texts.items()):
            is_overwritten = overwritten is None or meaning_of(text) in overwritten
            if is_hers if topic in texts else is_overwritten:
                del intention.texts[topic]
                intention.hidden.pop(topic, None)
    if row.row.get("guardian_id") in (None, own.person_id):  # a guardian may replace her child's
        brought = _brought_by_other_profiles(row)
        own.texts |= {
            topic: text for topic, text in texts.items() if meaning_of(text) not in brought
        }
    return intentions


def _brought_by_other_profiles(row) -> set[str]:
    """Return merged profiles' answers. Choosing one again does not make it the holder's own."""
    return {
        meaning_of(answer["answer"])
        for original in row.row.get("originals", ())
        if original["origin"] != row["volunteer_id"]
        for answer in original.get("answers", ())
    }
