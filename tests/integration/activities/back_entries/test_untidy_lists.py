"""What the review of a list asks and shows, and what a second list changes in a profile.

``Office.register`` puts a woman on file under East Town, with a phone and without an account.
"""

import pytest

from tests.integration.activities.back_entries.held_activity import ALONE, Held, text
from tests.integration.activities.back_entries.town import at
from tests.simulation.features.name_lists import Office
from tests.simulation.laws.lines import phone_of

NEW_PHONE = "13955550000"


@pytest.fixture
def office(town):
    return Office(town.county, town.cadre, town.county.organisation("East Town"))


def review(town, names):
    """Return the back-entry page of a past shift, with this list pasted."""
    url = f"/organise/held?shift_id={Held(town).shift_id}"
    return check(town.browser().get(url), people=names, reason="签到表遗失")


def check(page, **values):
    form = page.forms["sheet-form"]
    for name, value in values.items():
        form[name] = value
    return form.submit("do", index=0)


def save(town, page):
    page.forms["sheet-form"].submit(status=303)
    town.settle()


def answers(page):
    return [label.text.strip() for label in page.html.select("#to-decide .chip")]


def answer(page, label):
    [radio] = (chip.input for chip in page.html.select(".chip") if chip.text.strip() == label)
    return check(page, **{radio["name"]: radio["value"]})


def profiles(town, name):
    return list(town.county.db.volunteers["people"].find({"name": name}))


def paste_on_site(office, town, names):
    shift = office.publish_shift(town.county.from_now(days=2))
    box = town.browser().get(f"/onsite/{shift['shift_id']}").forms["box"]
    box["text"] = names
    return box.submit()


def test_two_lines_with_one_name_are_one_question(town):
    page = review(town, "6. 蒋翠萍\n7. 韩凤仙\n15. 韩凤仙")

    assert "Lines 7 and 15 are both 韩凤仙" in text(page, "#to-decide")
    assert answers(page) == ["Two people", "A repeat"]
    assert len(page.html.select("#adults b")) == 2
    save(town, answer(page, "Two people"))
    assert len(profiles(town, "韩凤仙")) == 2


def test_a_namesake_is_still_asked_about_after_the_others_were_added(town, office):
    again = paste_on_site(office, town, "1. 韩凤仙\n2. 蒋翠萍\n3. 韩凤仙").forms["rows"].submit()

    assert answers(again) == ["Two people", "A repeat"]
    again.forms["rows"]["who.2"] = "new"
    again.forms["rows"].submit(status=303)
    town.settle()
    assert len(profiles(town, "韩凤仙")) == 2


def test_a_name_that_is_typed_again_can_be_another_woman(town, office):
    preview = paste_on_site(office, town, "韩凤仙")
    preview.forms["rows"].submit(status=303)

    form = preview.forms["rows"]
    again = preview.test_app.post(f"{form.action}?preview=1", form.submit_fields()).forms["rows"]
    again["who.0"] = "new"
    statement = again.submit()
    assert "are adults: 韩凤仙" in text(statement, "#adults")
    statement.forms["rows"].submit(status=303)

    town.settle()
    assert len(profiles(town, "韩凤仙")) == 2


def test_namesakes_whom_their_phones_or_villages_tell_apart_need_no_answer(town, office):
    names = "韩凤仙 13911110001\n韩凤仙 13911110002\n蒋翠萍 山村\n蒋翠萍 河村\n韩凤仙 13911110001"

    paste_on_site(office, town, names).forms["rows"].submit(status=303)

    town.settle()
    assert [len(profiles(town, name)) for name in ("韩凤仙", "蒋翠萍")] == [2, 2]


def test_marks_are_remembered(town, office):
    form = paste_on_site(office, town, "1. 刘凤仙（大）\n2. 刘凤仙（小）").forms["rows"]
    form["who.1"] = "new"
    form.submit(status=303)
    town.settle()

    page = review(town, "1. 刘凤仙（小）\n2. 刘凤仙（大）")

    assert "Found: 2" in text(page, "#settled > summary")


@pytest.mark.parametrize(
    ("names", "question"),
    [
        ("1. 孙桂香\n2. 蒋翠萍\n3. 孙桂香 没来", "Another line says that 孙桂香 is not coming"),
        ("1. 蒋翠萍 叫上孙桂香\n2. 韩凤仙", "Is 孙桂香 coming too?"),
        ("蒋翠萍 韩凤仙 朵朵 曹金娣 董荷珠 潘素琴", "Is 朵朵 coming too?"),
        ("1. 蒋翠萍 带邻居胡桂英\n2. 韩凤仙", "Is 胡桂英 coming too?"),
        ("1. 蒋翠萍 2人\n2. 韩凤仙", "Companions who are not added: 1"),
        ("1. 蒋翠萍，胡桂英也去\n2. 韩凤仙", "Is 胡桂英 coming too?"),
        ("1. 蒋翠萍 还有我妹蒋梅\n2. 韩凤仙", "Is 蒋梅 coming too?"),
        ("1. 蒋翠萍 母女\n2. 韩凤仙 毛巾也带", "Companions who are not added: 1"),
        ("1. 蒋翠萍 等3人\n2. 韩凤仙", "Companions who are not added: 2"),
        ("1. 孙桂香（东头）\n2. 韩凤仙", "Is this 孙桂香?"),
        ("1. 孙桂香（胡桂英）\n2. 韩凤仙", "Is “胡桂英” another name for 孙桂香?"),
        ("孙贵香、韩凤仙", "Does “孙贵香” mean 孙桂香?"),
        ("1. 孙桂香（小）\n2. 韩凤仙", "Is this 孙桂香?"),
        ("1. 孙桂香 迟到1小时\n2. 韩凤仙", "A remark does not change her hours"),
    ],
)
def test_a_line_in_doubt_is_shown_first(town, names, question):
    shown = text(review(town, names), "#to-decide")

    assert question in shown
    assert "韩凤仙" not in shown


def test_one_tick_gives_profiles_the_phones_and_villages_of_a_pasted_list(town, office):
    for name in ("蒋翠萍", "韩凤仙"):
        office.register(name)

    page = review(town, f"1. 蒋翠萍 {NEW_PHONE}\n2. 韩凤仙 河村\n3. 孙桂香 13955550001")

    changes = text(page, "#updates")
    assert f"{phone_of('蒋翠萍')[-4:]} → 139****0000" in changes
    assert "东镇妇联 → 河村妇联" in changes
    assert "孙桂香" not in changes  # she has an account
    assert "Her profile stays as it is" in text(page, "#to-decide")
    page = check(page, updates=True)
    [radio] = page.html.select(f"input[type=radio][value='{town.sun.id}']")
    save(town, check(page, **{radio["name"]: town.sun.id}))
    [with_phone], [moved] = profiles(town, "蒋翠萍"), profiles(town, "韩凤仙")
    assert with_phone["phone"] == f"+86{NEW_PHONE}"
    assert [step["step"] for step in with_phone["unconfirmed"]] == ["phone"]
    assert moved["organisation_id"] == town.county.organisation("River Village").id
    assert town.county.profile(town.sun)["phone"].endswith(town.sun.phone)


def test_the_same_woman_can_keep_her_phone(town, office):
    office.register("蒋翠萍")
    page = review(town, f"蒋翠萍 {NEW_PHONE}\n韩凤仙")

    save(town, answer(page, "Same woman: change nothing"))

    assert [row["phone"] for row in profiles(town, "蒋翠萍")] == [f"+86{phone_of('蒋翠萍')}"]


def test_a_new_woman_gets_the_village_that_is_chosen_and_no_other(town):
    village_id = town.county.organisation("Hill Village").id
    page = review(town, "1. 蒋翠萍\n2. 韩凤仙")
    assert "unknown village: 2" in text(page, "#unknown-villages")

    page = check(page, **{page.html.select("[name^='home.']")[0]["name"]: village_id})

    assert "unknown village: 1" in text(page, "#unknown-villages")
    save(town, page)
    assert profiles(town, "蒋翠萍")[0]["organisation_id"] == village_id


def test_a_village_that_is_given_next_year_reaches_the_earlier_table(town):
    county = town.county
    hill, river = (county.organisation(name).id for name in ("Hill Village", "River Village"))
    save(town, review(town, "蒋翠萍"))
    [key] = (row["_id"] for row in profiles(town, "蒋翠萍"))
    county.wait_until(at(31, 15).replace(year=2027))

    for village_id in (hill, river):  # the second is a move, which leaves the past alone
        town.call(f"PATCH volunteers/{key}", organisation_id=village_id, **ALONE)

    hours = county.system.contexts["hours"]
    assert hours.store.homes.homes_of([key], 2026, hours.zone) == {key: hill}
    assert hours.store.homes.homes_of([key], 2027, hours.zone) == {key: river}
    town.verify()


def test_a_misspelt_stand_in_is_asked_about_once_and_counted_as_herself(town):
    page = town.browser().get(town.url)
    fields = {f"by.{town.key(page, day, '林梅')}": "孙贵香" for day in (16, 18)}
    fields[f"by.{town.key(page, 20, '林梅')}"] = town.sun.number
    assert page.html.select(".person-picker [name^='by.']")

    page = check(page, reason="签到表遗失", **fields)

    [question] = page.html.select(".mark-question")
    assert "Does “孙贵香” mean 孙桂香?" in question.text
    assert "all 2 places" in question.text
    page = check(page, **{question.input["name"]: town.sun.id})
    assert "孙桂香3 shifts" in text(page, "#sheet-totals")
    save(town, page)
    assert town.minutes(town.sun) == 3 * 150


def test_adding_a_name_that_the_shift_has_is_a_question(town):
    page = town.browser().get(town.url)

    page = check(page, **{page.html.select("#sheet-form [name^='names.']")[-1]["name"]: "王芳"})

    assert "This shift already has 王芳" in text(page, ".mark-question")


@pytest.mark.parametrize("remark", ["（婆婆）", " 大的", " 东山村", " 尾号0000"])
def test_a_remark_that_may_describe_a_namesake_is_a_question(town, office, remark):
    office.register("蒋翠萍")

    page = review(town, f"1. 蒋翠萍{remark}\n2. 韩凤仙{remark}")

    assert "Is this 蒋翠萍?" in text(page, "#to-decide")
    assert "韩凤仙" not in text(page, "#to-decide")


def test_the_end_of_her_own_phone_needs_no_answer(town, office):
    office.register("蒋翠萍")

    page = review(town, f"1. 蒋翠萍 尾号{phone_of('蒋翠萍')[-4:]}\n2. 韩凤仙")

    assert not page.html.select("#to-decide")


def test_marks_are_remembered_for_a_known_woman_and_her_new_namesake(town, office):
    known = office.register("刘凤仙")
    names = "1. 刘凤仙（大）\n2. 刘凤仙（小）"
    form = paste_on_site(office, town, names).forms["rows"]
    form["who.0"], form["who.1"] = known.id, "new"
    form.submit(status=303)
    town.settle()

    assert not review(town, names).html.select("#to-decide")


def test_a_list_that_is_saved_twice_adds_its_second_namesake_once(town, office):
    shift = office.publish_shift(town.county.from_now(days=2))
    body = {"text": "1. 韩凤仙\n2. 蒋翠萍\n3. 韩凤仙", "word": "接龙", "adults": True}

    for _ in range(2):
        saved = town.call(
            f"POST shifts/{shift['shift_id']}/pasted-list",
            choices=[{"row": 2, "new": True}],
            **body,
        )

    assert [row["outcome"] for row in saved["rows"]] == ["repeated"] * 3
    assert len(profiles(town, "韩凤仙")) == 2


def test_a_second_namesake_can_be_given_her_village_with_the_answer(town, office):
    village_id = town.county.organisation("Hill Village").id
    office.register("韩凤仙")
    form = paste_on_site(office, town, "1. 韩凤仙\n2. 韩凤仙").forms["rows"]

    form["who.1"], form["home.1"] = "new", village_id
    form.submit(status=303)

    town.settle()
    assert village_id in [row["organisation_id"] for row in profiles(town, "韩凤仙")]


def test_only_a_woman_who_has_left_may_have_returned(town, office):
    office.register("蒋翠萍", has_left=True)
    town.call(f"POST volunteers/{office.register('韩凤仙').id}/death")

    page = paste_on_site(office, town, "1. 蒋翠萍\n2. 韩凤仙")

    assert "If she has returned" in text(page, "#row-0")
    assert "If she has returned" not in text(page, "#row-1")


def test_a_merge_gives_an_earlier_table_the_village_that_was_unknown(town):
    county = town.county
    hill = county.organisation("Hill Village")
    kept = Office(county, town.cadre, hill).register("蒋翠萍")
    save(town, review(town, "韩凤仙"))
    [duplicate] = profiles(town, "韩凤仙")
    county.wait_until(at(31, 15).replace(year=2027))

    body = {"into": kept.id, "reason": "当面核对过", "phone_checked": True}
    town.call(f"POST volunteers/{duplicate['_id']}/merge", **body, **ALONE)

    hours = county.system.contexts["hours"]
    assert hours.store.homes.homes_of([kept.id], 2026, hours.zone) == {kept.id: hill.id}
    town.verify()


def test_the_totals_count_the_people_who_were_added_to_a_shift(town):
    page = town.browser().get(town.url)
    fields = [box["name"] for box in page.html.select("#sheet-form [name^='names.']")[-2:]]

    page = check(page, **dict(zip(fields, ("孙桂香", town.sun.number), strict=True)))

    assert "孙桂香2 shifts" in text(page, "#sheet-totals")


DOUBTFUL_TWICE = "1. 孙贵香\n2. 韩凤仙\n3. 孙贵香"


def open_questions(page):
    return list(
        dict.fromkeys(radio["name"] for radio in page.html.select("#to-decide .chip input"))
    )


def test_a_doubtful_name_that_a_sheet_has_twice_is_asked_about_once(town):
    page = review(town, DOUBTFUL_TWICE)

    [question] = open_questions(page)
    assert "2 times" in text(page, "#to-decide")
    save(town, check(page, **{question: "new"}))
    assert len(profiles(town, "孙贵香")) == 1


def test_a_doubtful_name_that_is_pasted_twice_is_asked_about_once(town, office):
    page = paste_on_site(office, town, DOUBTFUL_TWICE)

    assert open_questions(page) == ["who.0"]
    page.forms["rows"]["who.0"] = "new"
    page.forms["rows"].submit(status=303)
    town.settle()
    assert len(profiles(town, "孙贵香")) == 1


def test_a_doubtful_name_that_is_written_twice_can_be_two_women(town, office):
    form = paste_on_site(office, town, DOUBTFUL_TWICE).forms["rows"]
    form["who.0"] = "each"
    assert open_questions(form.submit()) == ["who.0", "who.2"]

    page = answer(review(town, DOUBTFUL_TWICE), "Several people: ask about each line")
    save(town, check(page, **dict.fromkeys(open_questions(page), "new")))

    assert len(profiles(town, "孙贵香")) == 2


@pytest.mark.parametrize(
    ("ending", "name", "reason"),
    [
        ("death", "赵兰", "has died"),
        ("leave", "赵兰", "has left"),
        ("leave", "钱小红", "Nobody on file has this name"),
    ],
)
def test_an_unanswered_stand_in_is_refused_with_the_cause(town, ending, name, reason):
    body = {"reason": "搬走了"} if ending == "leave" else {}
    town.call(f"POST volunteers/{town.lan.id}/{ending}", **body)
    page = town.browser().get(town.url)
    form = page.forms["sheet-form"]
    form[f"by.{town.key(page, 16, '林梅')}"] = name
    form["reason"] = "签到表遗失"

    assert reason in form.submit(status=422).html.select_one("a[href^='#f-']").text


def test_a_merged_villages_name_means_its_successor(town):
    county = town.county
    hill, river = (county.organisation(name).id for name in ("Hill Village", "River Village"))
    merger = {"from_organisation_id": hill, "to_organisation_id": river, "hands_over": True}
    town.call("POST successions", by=county.administrator, reason="并村", **merger)

    save(town, review(town, "蒋翠萍 山村"))

    assert profiles(town, "蒋翠萍")[0]["organisation_id"] == river


def test_a_nickname_that_a_colleague_has_just_registered_is_asked_about_again(town):
    town.appoint(town.sun)

    def answer_new(page):
        form = page.forms["sheet-form"]
        [name] = [name for name in form.fields if name and name.startswith("who.")]
        form[name] = "new"
        return form

    def ask(title, day):
        form = town.browser(language="zh").get("/organise/held").forms["sheet-form"]
        values = {"title": title, "nature": "service", "day": day, "people": "1. 胖婶"}
        for name, value in (values | {"start": "09:00", "end": "11:00", "reason": "点名"}).items():
            form[name] = value
        return answer_new(form.submit("do", index=0))

    def count():
        town.settle()
        return town.county.db.activities["people"].count_documents({"name": "胖婶"})

    first, second = ask("清扫", "2026-03-20"), ask("探访", "2026-03-21")
    first.submit(status=303)
    again = second.submit(status="*")

    assert count() == 1
    answer_new(again).submit(status=303)
    assert count() == 2
