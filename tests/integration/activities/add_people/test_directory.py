"""A directory that has read ahead for a list answers as one that asks for each line."""

import pytest

from shared.people.details import parse_person
from shared.people.directory import Directory
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import OTHER, PATHS, TOWN

CHINESE_LINES = (
    *("王芳", "王芳 13800000002", "王芳 男", "王 芳", "王芳芳", "芳", "李春", "李春 13800000001"),
    *("青禾村李春", "李春 请假", "阿依古丽·买买提", "阿依古丽", "赵走", "钱外", "孙客", "周旧"),
    *("周新", "周新 13800000009", "吴藏", "陈陌生 13900000000", "13800000009", "100000000007"),
)
OTHER_LINES = ("mary nunez", "Mary Núñez f", "lichun", "Nobody Known")


@pytest.mark.parametrize("include_former", [False, True])
@pytest.mark.parametrize("texts", [CHINESE_LINES, CHINESE_LINES + OTHER_LINES], ids=["zh", "mixed"])
def test_reading_ahead_changes_no_answer(
    service: ActivitiesService, texts: tuple[str, ...], include_former: bool
) -> None:
    put = service.put_volunteer
    elsewhere = {"organisation_id": OTHER, "organisation_path": PATHS[OTHER]}
    kept_id = "0c" * 12
    merge = {"status": "left", "merged_into": kept_id, "merge_chain": [kept_id]}
    duplicate_id = "0d" * 12
    put(kept_id, name="周新", merged_ids=[duplicate_id])
    put(duplicate_id, name="周旧", phone="+8613800000009", number="100000000007", **merge)
    guest_id = put(name="孙客", **elsewhere)
    ignored_id = put(name="吴藏")
    ids = [kept_id, duplicate_id, guest_id, ignored_id, "0" * 24]
    ids += [put(name="钱外", **elsewhere), put(name="赵走", status="left")]
    put(name="王芳", phone="+8613800000001")
    put(name="王 芳", phone="+8613800000002")
    put(name="李春", pinyin=["lichun"])
    put(name="阿依古丽·买买提")
    put(name="Mary Núñez")
    today = service.context.today
    scope = (service.store.people.rows, [PATHS[TOWN]], today, include_former)
    plain = Directory(*scope, [guest_id], {ignored_id})
    ahead = Directory(*scope, [guest_id], {ignored_id})
    lines = [parse_person(text, today) for text in texts]

    ahead.read_ahead(lines)
    ahead.read_numbers(texts)
    ahead.read_ids(ids)

    for text, line in zip(texts, lines, strict=True):
        assert ahead.match_exact(line) == plain.match_exact(line), text
        assert ahead.match(line) == plain.match(line), text
        assert ahead.holders_of(text) == plain.holders_of(text), text
        assert ahead.find_by_names([line.name]) == plain.find_by_names([line.name]), text
    assert [*map(ahead.find_by_id, ids)] == [*map(plain.find_by_id, ids)]
    assert ahead.match(parse_person("周旧", today)).person["_id"] == kept_id
