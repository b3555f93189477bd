"""The page "Edit your answers" after a merge or a change of the form, and roster searches.

The form asks for a size (M or L, required), a diet and an optional emergency contact. ``merged``
is a duplicate profile (L, Peanuts, Fang) merged into a kept one (M, Milk, Qiao).
"""

import pytest

from shared.ids import id_from
from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.samples import ORGANISER, shift_id_of
from tests.integration.activities.sign_ups.shift_story import ShiftStory

SIZE, DIET = id_from("question", "Size"), id_from("question", "Diet")


@pytest.fixture
def story(service):
    story = ShiftStory(service)
    questions = [{"text": "Size", "options": ["M", "L"], "required": True}, {"text": "Diet"}]
    form = {"questions": questions, "emergency_contact": "optional"}
    service.request("PUT", f"{story.path}/sign-up-form", form, by=ORGANISER)
    return story


@pytest.fixture
def merged(story):
    old, kept = join(story, "L", "Peanuts", "Fang"), join(story, "M", "Milk", "Qiao")
    story.merge(old, kept)
    return old, kept


def join(story, size, diet, contact):
    person = story.service.put_volunteer()
    contact = {"name": contact, "phone": "13900001111"}
    story.join(person, answers={SIZE: size, DIET: diet}, emergency_contact=contact)
    return person


def open_page(story, person):
    return browser_for(story.service, person).get(f"/my/shifts/{story.row(person)['_id']}/answers")


def submit(form, fields, status=303):
    for name, value in fields.items():
        form[name] = value
    return form.submit(status=status)


def save(story, person, fields, status=303):
    return submit(open_page(story, person).forms["answers"], fields, status)


def change_form(story, fields):
    page = organiser_browser(story.service).get(
        f"/organise/{story.activity['activity_id']}/questions"
    )
    submit(page.forms["questions"], fields)


def answers(story, person):
    return sorted(row["answer"] for row in story.row(person)["answers"])


def contacts(story):
    rows = story.service.request("GET", f"{story.path}/emergency-contacts", by=ORGANISER).json
    return sorted(row["emergency_contact"]["name"] for row in rows["items"])


def test_editing_a_contact_keeps_the_other_profiles_contact_and_answers(story, merged):
    _, kept = merged
    save(story, kept, {"emergency_contact.relation": "Sister"})
    assert contacts(story) == ["Fang", "Qiao"]
    assert answers(story, kept) == ["L", "M", "Milk", "Peanuts"]
    assert "Fang" in main_text(open_page(story, kept))
    save(story, kept, {f"emergency_contact.{name}": "" for name in ("name", "phone", "relation")})
    story.act(kept, "move", ORGANISER, shift_id=shift_id_of(story.activity, 1))
    assert contacts(story) == ["Fang"]


def test_volunteer_removes_the_other_contact_and_an_undo_returns_it(story, merged):
    old, kept = merged
    save(story, kept, {"removed_contacts": [old]})
    assert contacts(story) == ["Qiao"]
    story.undo(old, kept)
    assert contacts(story) == ["Fang", "Qiao"]


@pytest.mark.parametrize("size", ["M", "L"])
def test_volunteer_settles_merged_answers_and_an_undo_returns_the_others(story, merged, size):
    old, kept = merged
    assert "对这个问题的回答不一致：M；L。" in main_text(open_page(story, kept))
    save(story, kept, {f"answers.{SIZE}": size, f"answers.{DIET}": "Shrimp"})
    story.merge(old, kept)  # the duplicate's state arrives again
    assert answers(story, kept) == [size, "Shrimp"]
    story.undo(old, kept)
    assert [answers(story, old), answers(story, kept)] == [["L", "Peanuts"], ["M", "Shrimp"]]


def test_volunteer_cannot_settle_an_answer_merged_in_after_she_opened_the_page(story, merged):
    _, kept = merged
    form = open_page(story, kept).forms["answers"]
    story.merge(join(story, "M", "Eggs", "Qiao"), kept)
    assert "Eggs" in main_text(submit(form, {f"answers.{DIET}": "Milk"}, status=412))
    assert "Eggs" in answers(story, kept)


def test_organiser_finds_the_kept_profile_by_the_duplicates_number(service, story, merged):
    join(story, "M", "No shellfish", "Wang")
    old = service.store.people.require(merged[0])["number"]
    key = story.activity["activity_id"]
    for path in (f"/organise/{key}?q={old}", f"/office/rosters?activity_id={key}&q={old}"):
        [row] = organiser_browser(service).get(path).html.select("main tbody tr")
        assert "No shellfish" not in row.text


@pytest.mark.parametrize(
    "fields",
    [{}, {"questions.1.options": "Bus\nWalk", "questions.1.reworded": True}],
    ids=["written answer", "choice, though marked as reworded"],
)
def test_old_answer_does_not_count_for_the_question_written_over_it(story, fields):
    person = join(story, "M", "Peanuts", "Fang")
    change_form(story, {"questions.1.text": "Travel", "questions.1.required": True, **fields})
    assert "请回答：Travel" in main_text(save(story, person, {}, status=422))
    assert "Diet（已不再询问）" in main_text(open_page(story, person))
    save(story, person, {f"answers.{id_from('question', 'Travel')}": "Bus"})
    assert answers(story, person) == ["Bus", "M", "Peanuts"]


def test_volunteer_sees_which_option_is_no_longer_offered(story):
    person = join(story, "M", "Peanuts", "Fang")
    change_form(story, {"questions.0.options": "M (165)\nL (175)"})
    assert "M（您之前的回答，已不在选项中）" in main_text(open_page(story, person))


@pytest.mark.parametrize(("name", "label"), [("name", "联系人姓名"), ("phone", "联系人电话")])
def test_error_summary_names_the_missing_half_of_a_contact(story, name, label):
    page = save(story, join(story, "M", "", "Fang"), {f"emergency_contact.{name}": ""}, status=422)
    assert f"填写紧急联系人时，{label}不能为空。" in page.html.find(id="trouble").text
