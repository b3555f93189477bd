"""An erasure removes the nicknames and other spellings that an office has linked to her."""

import pytest

from services.activities.store.format import STEPS
from shared.contracts.activities import ActivitiesDataProcessed
from shared.contracts.envelope import parse_body
from shared.privacy import download
from shared.privacy.reports import IMPORT_JOBS, NameRedactor
from shared.storage.outbox import HISTORY
from tests.integration.activities.browsers import browser_for
from tests.integration.activities.commands import series
from tests.integration.activities.duties.rota_office import RotaOffice
from tests.integration.activities.shared_texts.office import collections_with, link_in_list

NICKNAME = "岁月如歌"


def link_in_rota(duty, text, volunteer_id):
    """Paste a rota with one unknown name, and say who is meant."""
    return duty.answer(duty.paste(text), "person", value=volunteer_id)


def test_her_nickname_leaves_every_rota_and_is_not_asked_about(service, office):
    duty = RotaOffice(service)
    her = duty.people["沈桂芳"]
    link_in_rota(duty, f"12月2日 {NICKNAME}\n12月4日 顾玉兰\n注：钥匙找{NICKNAME}领取", her)
    duty.paste(f"12月7日 {NICKNAME}\n12月6日 {NICKNAME}")  # the second is a Sunday

    office.erase(her)

    assert collections_with(service, NICKNAME) == []
    assert her not in str(list(service.store.duty_rotas.rows.find()))
    assert [rota["questions"] for rota in duty.rotas()] == [[], []]
    assert duty.seats() == ["4 顾玉兰 drafted"]


def test_a_rota_keeps_the_nickname_of_the_woman_who_has_it_since(service, office):
    duty = RotaOffice(service)
    her = duty.people["沈桂芳"]
    first = link_in_rota(duty, f"12月2日 {NICKNAME}", her)
    recalled = duty.paste(f"12月4日 {NICKNAME}")
    duty.do("undo", first)  # which forgets the answer
    others = link_in_rota(duty, f"12月7日 {NICKNAME}", duty.people["顾玉兰"])

    office.erase(her)

    rotas = service.store.duty_rotas.rows
    assert NICKNAME not in str(rotas.find_one(recalled["rota_id"]))
    assert NICKNAME in str(rotas.find_one(others["rota_id"]))
    assert service.store.remembered_names.rows.distinct("name") == [NICKNAME]


def test_her_nickname_leaves_the_rota_of_a_weekly_series(service, office):
    her = service.put_volunteer(name="陈丽华")
    first = series(service)
    day = office.stored(first["activity_id"])["starts_at"].astimezone(service.context.zone)
    path = f"/schedule/duties/{first['activity_id']}/months/{day:%Y-%m}/rotas"
    [rota] = office.call("POST", path, {"text": f"{day.month}月{day.day}日 {NICKNAME}"})["items"]
    [question] = rota["questions"]
    answer = {"rota_id": rota["rota_id"], "key": question["key"], "value": her}
    office.call("POST", f"{path}/answers", answer)

    office.erase(her)

    assert collections_with(service, NICKNAME) == []


def test_a_duplicates_nickname_and_a_former_name_go_too(service, office):
    duty = RotaOffice(service)
    her = duty.people["沈桂芳"]
    duplicate = service.put_volunteer(name="沈招娣")
    link_in_rota(duty, f"12月2日 {NICKNAME}\n12月4日 沈桂芳\n注：钥匙找沈桂芳领取", duplicate)
    merge = {"merged_into": her, "merge_chain": [her], "merge_targets": [her]}
    service.put_volunteer(duplicate, name="沈招娣", status="left", revision=2, **merge)
    service.put_volunteer(her, name="沈静", merged_ids=[duplicate], revision=2)

    office.erase(her, duplicate)

    assert collections_with(service, NICKNAME) == []
    assert collections_with(service, "沈桂芳") == []


def test_her_nickname_leaves_summaries_bulletins_and_news(service, office):
    her = service.put_volunteer(name="陈丽华")
    link_in_list(service, NICKNAME, her)
    activity_id = office.hold(f"志愿者{NICKNAME}为老人理发。", her)
    office.call("POST", f"/activities/{activity_id}/close")
    office.call("PATCH", office.bulletin_path(activity_id), {"headline": f"{NICKNAME}的剪刀"})
    office.publish_bulletin(activity_id)
    news_id = office.write_news(f"感谢{NICKNAME}。")

    office.erase(her)

    assert office.stored(activity_id)["summary"] == "一名志愿者为老人理发。"
    assert "感谢一名志愿者" in office.read_news(news_id)
    assert collections_with(service, NICKNAME) == []


def test_only_the_erasures_key_opens_the_nicknames_in_its_reply(service, office):
    her = service.put_volunteer(name="陈丽华")
    link_in_list(service, NICKNAME, her)
    key = download.new_private_key()

    office.erase(her, public_key=download.public_key_of(key))

    service.publish_events()
    [content] = [
        event["data"]["content"]
        for row in service.store.database[HISTORY].find()
        for event in parse_body(row["body"])
        if event["type"] == ActivitiesDataProcessed.type
    ]
    assert download.decrypt(content, key) == [NICKNAME]


def test_a_spelling_that_overlaps_her_name_leaves_no_part_of_it(service, office):
    her = service.put_volunteer(name="黄小燕")
    link_in_list(service, "小燕姐", her)
    activity_id = office.hold("黄小燕姐理发，小燕姐扫地。", her)

    office.erase(her)

    assert office.stored(activity_id)["summary"] == "一名志愿者姐理发，一名志愿者扫地。"


def test_a_short_nickname_stays_where_it_may_be_a_word(service, office):
    her = service.put_volunteer(name="陈丽华")
    link_in_list(service, "平安", her)
    hers = office.hold("平安和顾平安理发。", her, service.put_volunteer(name="顾平安"))
    unconnected = office.hold("宣传平安建设。")
    service.clock.advance(days=1)
    shared = office.hold("平安理发。", her, service.put_volunteer(name="平安"))

    office.erase(her)

    assert office.stored(hers)["summary"] == "一名志愿者和顾平安理发。"
    assert office.stored(unconnected)["summary"] == "宣传平安建设。"
    assert office.stored(shared)["summary"] == "一名志愿者理发。"


def test_an_imports_report_loses_the_cell_that_was_corrected_to_her_name():
    edits = [{"zh": text, "en": text} for text in ("C7: 黄晓燕 → 黄小燕", "C8: 孙蓝 → 孙兰")]

    report = NameRedactor(["黄小燕"], []).redact_report(IMPORT_JOBS, {"edits": edits})

    assert "黄晓燕" not in str(report)
    assert report["edits"][1] == edits[1]


def test_the_upgrade_removes_what_an_earlier_erasure_left_in_a_rota(service, office):
    duty = RotaOffice(service)
    her = duty.people["沈桂芳"]
    link_in_rota(duty, f"12月2日 {NICKNAME}", her)
    duty.paste(f"12月4日 {NICKNAME}")
    link_in_rota(duty, "12月7日 春暖花开", duty.people["顾玉兰"])
    rotas = service.store.duty_rotas.rows
    rotas.update_many({}, {"$unset": {"turns.$[].volunteer_id": ""}})  # as release 0.7 stored them
    office.blank_profile(her)
    service.store.remembered_names.rows.delete_many({"volunteer_id": her})
    [step] = [step for step in STEPS if "spellings" in step.says]

    step.work(service.store.database, print)

    assert NICKNAME not in str(list(rotas.find()))
    assert "春暖花开" in str(list(rotas.find()))


@pytest.mark.parametrize("is_child", [False, True])
def test_a_hidden_persons_nickname_is_hidden_like_her_name(service, office, is_child):
    her = service.put_volunteer(name="陈丽华")
    link_in_list(service, NICKNAME, her)
    activity_id = service.publish_activity(title=f"{NICKNAME}带队")["activity_id"]
    held_id = office.hold(f"{NICKNAME}为老人理发。")
    assert NICKNAME in browser_for(service).get(f"/activities/{activity_id}").text

    if is_child:
        service.put_volunteer(her, name="陈丽华", birth_date=office.child_born, revision=2)
    else:
        office.leave_off(her)

    assert NICKNAME not in browser_for(service).get(f"/activities/{activity_id}").text
    assert "一名志愿者为老人理发" in office.read_bulletin(held_id)["text"]


def test_a_short_nickname_is_hidden_only_where_an_erasure_would_remove_it(service, office):
    her = service.put_volunteer(name="陈丽华")
    link_in_list(service, "平安", her)
    hers = office.hold("平安和顾平安理发。", her, service.put_volunteer(name="顾平安"))
    unconnected = office.hold("宣传平安建设。")
    service.clock.advance(days=1)
    shared = office.hold("平安理发。", her, service.put_volunteer(name="平安"))

    office.leave_off(her)

    assert "一名志愿者和顾平安理发。" in office.read_bulletin(hers)["text"]
    assert "宣传平安建设。" in office.read_bulletin(unconnected)["text"]
    assert "一名志愿者理发。" in office.read_bulletin(shared)["text"]


def test_other_services_learn_where_her_short_nickname_means_her(service):
    her = service.put_volunteer(name="陈丽华", name_choice={"is_left_off": True, "revision": 1})
    link_in_list(service, "燕子", her)
    [sign_up] = service.sign_ups()

    service.store.left_off_names.publish_all(service.clock())

    scoped = service.store.left_off_names.load().find_scoped_names(["燕子带队"])
    assert scoped == {"燕子": {sign_up["activity_id"]}}


def test_erasing_a_nickname_leaves_set_phrases(service, office):
    duty = RotaOffice(service)
    her = duty.people["沈桂芳"]
    link_in_rota(duty, "12月2日 平安\n12月4日 顾玉兰\n注：平安巡逻的钥匙找平安领取", her)
    activity_id = office.hold("平安参加平安巡逻。", her)

    office.erase(her)

    rota = service.store.duty_rotas.rows.find_one()
    assert "平安巡逻的钥匙找一名志愿者领取" in str(rota)
    assert office.stored(activity_id)["summary"] == "一名志愿者参加平安巡逻。"
