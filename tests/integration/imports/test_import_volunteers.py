"""Importing volunteers through the API: validation, consent and secrecy of identity numbers.

The ``volunteers`` fixture is an ``ImportClient``: a coordinator of the town ``TOWN`` (幸福镇) who
uploads tables of volunteers. Its ``run_import`` uploads a table, runs the worker and returns the
job. Her id is ``"c" * 24``. ``VILLAGE`` (和平村) lies in that town, and ``OTHER`` (别的镇) is
another town.

``counts(job)`` is (state, accepted rows, duplicate rows, refused rows). A job with an invalid row
ends as "refused" and writes nothing, unless ``accept_valid`` is set.

``person_row(n)`` is a valid row for 王小芳 with the identity number ``card(n)``; keywords replace
cells. The columns of ``HEADER`` are name, sex, birth date, identity number, area code, phone and
consent. A document is an identity document. At most five accounts may share a phone.
"""

import io
import zipfile
import zlib
from collections.abc import Mapping
from typing import Any

import pytest
from bson import json_util

from services.volunteers.core.records.domain import formats
from services.volunteers.core.registration.operations.columns import COLUMNS
from services.volunteers.core.registration.operations.register import (
    Registration,
    register_volunteer,
)
from services.volunteers.core.registration.operations.walk_ins import register_entered
from services.volunteers.core.teams.operations import NewTeam, create_team
from services.volunteers.store import Store
from shared.imports.extraction import extract_table
from shared.security.auth import Grant, Identity
from shared.spreadsheets import NotATable, write_csv, write_xlsx
from shared.storage.mongo import Document
from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import HEADER, OTHER, TOWN, VILLAGE, card, counts, person_row
from tests.support.contexts import make_context


def people(client: ImportClient) -> list[Document]:
    return list(client.store.people.collection.find().sort("phone"))


def test_volunteers_are_imported_once_with_consent_recorded(volunteers: ImportClient) -> None:
    data = write_csv(HEADER, [person_row(2), person_row(4)])
    assert counts(volunteers.run_import(data, dry_run="true")) == ("done", 2, 0, 0)
    assert people(volunteers) == []
    assert counts(volunteers.run_import(data)) == ("done", 2, 0, 0)
    assert counts(volunteers.run_import(data)) == ("done", 0, 2, 0)
    first = people(volunteers)[0]
    assert (first["name"], first["phone"], first["status"]) == (
        "王小芳",
        "+8613800000002",
        "active",
    )
    assert first["created_by"] == first["consents"][0]["entered_by"] == "c" * 24
    assert "wangxiaofang" in first["pinyin"]
    assert [event["type"] for event in first["outbox"]] == ["volunteers.volunteer_registered"]


def test_imported_person_is_linked_to_the_former_holder_of_her_identity_number(
    volunteers: ImportClient,
):
    volunteers.run_import(write_csv(HEADER, [person_row(2)]))
    [old], store = people(volunteers), volunteers.store
    hashes = store.former_identities.after_replacing_document(old)
    replaced = {"former_identities": hashes, "identity.indexes": ["1:another document"]}
    store.people.collection.update_one({"_id": old["_id"]}, {"$set": replaced})
    assert counts(volunteers.run_import(write_csv(HEADER, [person_row(2), person_row(4)]))) == (
        "done",
        2,
        0,
        0,
    )
    links = [person.get("former_account_ids") for person in people(volunteers)]
    assert [*filter(None, links)] == [[old["_id"]]]


def test_people_without_a_phone_are_imported(volunteers: ImportClient) -> None:
    rows = [
        person_row(2 * index, 手机号=blank) for index, blank in enumerate(("", "无", "/") * 3, 1)
    ]
    assert counts(volunteers.run_import(write_csv(HEADER, rows))) == ("done", 9, 0, 0)
    assert {person["phone"] for person in people(volunteers)} == {None}


def test_a_known_document_under_another_name_is_refused(volunteers: ImportClient) -> None:
    volunteers.run_import(write_csv(HEADER, [person_row(2)]))
    [problem] = volunteers.run_import(write_csv(HEADER, [person_row(2, 姓名="王小雨")]))["problems"]
    assert "另一个姓名" in str(problem)


def test_row_matching_a_person_recorded_without_a_document_is_refused(
    volunteers: ImportClient, clock: Any
) -> None:
    entered = {"volunteer_id": "0e" * 12, "name": "王小芳", "sex": "female", "phone": None}
    entered |= {"birth_date": "1981-01-01", "organisation_id": VILLAGE, "entered_by": "c" * 24}
    register_entered(
        [entered],
        context=make_context(store=volunteers.store, settings=volunteers.settings, clock=clock),
    )
    namesake = person_row(4, 证件号码=card(4, "19600201"), 出生日期="")
    [problem] = volunteers.run_import(write_csv(HEADER, [person_row(2), namesake]), dry_run="true")[
        "problems"
    ]
    assert people(volunteers)[0]["number"] in str(problem)


def test_identity_numbers_never_appear_in_plain_text(volunteers: ImportClient) -> None:
    invalid = card(6)[:-1] + ("1" if card(6)[-1] != "1" else "2")
    data = write_csv(
        HEADER, [person_row(2), person_row(4, 证件号码=invalid), person_row(6, 手机号=card(6))]
    )
    job_id = volunteers.upload(data).get_json()["id"]
    waiting = _dump(volunteers.store)
    with pytest.raises(zlib.error):
        zlib.decompress(volunteers.store.database["imports"].find({})[0]["file"])
    volunteers.work()
    job = volunteers.job(job_id)
    sheet = volunteers.get(f"{job_id}/problems?format=csv").data.decode()
    assert job["refused"] == 2
    volunteers.run_import(data, accept_valid="true")
    for text in (waiting, _dump(volunteers.store), str(job), sheet):
        for number in (card(2), card(6), invalid):
            assert number not in text
            assert number[:17] not in text


def _dump(store: Store) -> str:
    names = store.database.list_collection_names()
    collections = {name: list(store.database[name].find()) for name in names}
    readable = json_util.dumps(collections, ensure_ascii=False)
    raw = b"".join(
        value for rows in collections.values() for row in rows for value in row.values()
        if isinstance(value, bytes)
    )  # fmt: skip
    return readable + raw.decode("latin-1")


INVALID_CELLS: list[tuple[Mapping[str, str], str, str]] = [
    ({"姓名": ""}, "姓名", "必填"),
    ({"姓名": "12345"}, "姓名", "真实姓名"),
    ({"性别": "男"}, "性别", "性别与证件号码不一致"),
    ({"性别": "其他"}, "性别", "女/男"),
    ({"出生日期": "1980-02-02"}, "出生日期", "出生日期与证件号码不一致"),
    ({"出生日期": "1980-02-30"}, "出生日期", "日期"),
    ({"证件号码": "110101198002010021"}, "证件号码", "校验"),
    ({"证件号码": "1.10101198002010E+17"}, "证件号码", "科学计数"),
    ({"居住区域代码": "999999"}, "居住区域代码", "区划代码"),
    ({"手机号": "12345"}, "手机号", "电话号码"),
    ({"本人同意": "否"}, "本人同意", "同意"),
    ({"本人同意": ""}, "本人同意", "必填"),
]


@pytest.mark.parametrize(("overrides", "column", "reason"), INVALID_CELLS)
def test_invalid_cell_is_reported_with_its_column_and_reason(
    volunteers: ImportClient, overrides: dict[str, str], column: str, reason: str
) -> None:
    job = volunteers.run_import(write_csv(HEADER, [person_row(2, **overrides), person_row(4)]))
    assert counts(job) == ("refused", 1, 0, 1)
    assert [(p["row"], p["column"]) for p in job["problems"]] == [(2, column)]
    assert reason in job["problems"][0]["zh"]
    assert people(volunteers) == []


def test_sex_birth_date_and_area_are_derived_when_omitted(volunteers: ImportClient) -> None:
    """The same rules apply as in manual registration. 出生年月 gives only the month of birth."""
    head = ("姓 名", "出生年月", "身份证号码", "手机号码", "本人同意")
    rows = [
        ("王小芳", "1980.02", card(2), "13800000002", "√"),
        ("李梅", "", card(4), "13800000004", "是"),
    ]
    assert counts(volunteers.run_import(write_csv(head, rows))) == ("done", 2, 0, 0)
    for person in people(volunteers):
        assert (person["sex"], person["birth_date"]) == ("female", "1980-02-01")
        assert person["residence_code"] == "310101001"
    invalid = volunteers.run_import(
        write_csv(head, [("王红", "1980.03", card(6), "13800000006", "是")])
    )
    assert "出生日期与证件号码不一致" in invalid["problems"][0]["zh"]


def test_repeated_error_is_reported_once_with_its_rows(volunteers: ImportClient) -> None:
    rows = [
        person_row(2 * index, 本人同意="" if index in (3, 4, 5, 9) else "是")
        for index in range(1, 11)
    ]
    job = volunteers.run_import(write_csv(HEADER, rows))
    assert (job["refused"], len(job["problems"])) == (4, 4)
    (mistake,) = job["mistakes"]
    assert (mistake["rows"], mistake["count"], mistake["column"]) == ("4–6, 10", 4, "本人同意")


def test_full_width_digits_and_numeric_excel_cells_are_read(volunteers: ImportClient) -> None:
    wide = str.maketrans("0123456789X", "０１２３４５６７８９Ｘ")
    row = list(person_row(2, 证件号码=card(2).translate(wide), 居住区域代码="３１０１０１"))
    row[5] = 13800000002.0  # type: ignore[call-overload]
    assert counts(volunteers.run_import(write_xlsx(HEADER, [row], "x"))) == ("done", 1, 0, 0)
    assert people(volunteers)[0]["phone"] == "+8613800000002"


def test_duplicate_row_and_overused_phone_are_refused(volunteers: ImportClient) -> None:
    rows = [person_row(2), person_row(2, 手机号="13900000000")]
    rows += [person_row(index, 手机号="13700000000") for index in range(10, 22, 2)]
    data = write_csv(HEADER, rows)
    job = volunteers.run_import(data, accept_valid="true")
    assert counts(job) == ("done", 6, 0, 2)
    assert [(p["row"], p["en"][:20]) for p in job["problems"]] == [
        (3, "This row duplicates "),
        (9, "This phone number ha"),
    ]
    assert counts(volunteers.run_import(write_csv(HEADER, [rows[0], *rows[2:7]]))) == (
        "done",
        0,
        6,
        0,
    )


def test_existing_volunteers_count_once_towards_the_phone_limit(
    volunteers: ImportClient,
) -> None:
    family = [person_row(index, 手机号="13700000000") for index in range(2, 14, 2)]
    assert counts(volunteers.run_import(write_csv(HEADER, family[:3]))) == ("done", 3, 0, 0)
    assert counts(volunteers.run_import(write_csv(HEADER, family), accept_valid="true")) == (
        "done",
        2,
        3,
        1,
    )


def test_volunteer_numbers_stay_unique_after_a_collision(
    volunteers: ImportClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    drawn = iter(["1", "1", "2", "1", "2", "3", "4"])
    monkeypatch.setattr(formats, "new_number", lambda draw: next(drawn))
    volunteers.run_import(write_csv(HEADER, [person_row(2)]))
    assert counts(volunteers.run_import(write_csv(HEADER, [person_row(4), person_row(6)]))) == (
        "done",
        2,
        0,
        0,
    )
    assert {person["number"] for person in people(volunteers)} == {"1", "2", "3"}


def test_registered_volunteer_counts_as_a_duplicate_not_an_error(
    volunteers: ImportClient, clock: Any
) -> None:
    registration = Registration(
        name="王小芳", sex="female", birth_date="1980-02-01", residence_code="310101",
        identity={"kind": "resident_card", "number": card(2)}, phone="13800000002",
        organisation_id=OTHER, consent_version="1",
    )  # fmt: skip
    register_volunteer(
        registration,
        context=make_context(store=volunteers.store, settings=volunteers.settings, clock=clock),
    )
    assert counts(volunteers.run_import(write_csv(HEADER, [person_row(2), person_row(4)]))) == (
        "done",
        1,
        1,
        0,
    )
    assert people(volunteers)[0]["organisation_id"] == OTHER


def test_children_need_a_guardian(volunteers: ImportClient) -> None:
    child = {"出生日期": "2015-05-05", "证件号码": card(2, "20150505")}
    head = (*HEADER, "监护人姓名", "监护人关系", "监护人电话", "成年人陪同")
    job = volunteers.run_import(write_csv(head, [(*person_row(2, **child), "", "", "", "")]))
    assert (job["problems"][0]["column"], job["state"]) == ("监护人姓名", "refused")
    complete_row = (*person_row(2, **child), "王大明", "父亲", "13900000000", "是")
    assert counts(volunteers.run_import(write_csv(head, [complete_row]))) == ("done", 1, 0, 0)
    assert people(volunteers)[0]["guardian"]["relation"] == "father"


@pytest.mark.parametrize(
    ("cells", "missing"),
    [
        ({"监护人电话": "13900000000"}, "监护人姓名"),
        ({"监护人姓名": " ", "监护人电话": "13900000000"}, "监护人姓名"),
        ({"监护人姓名": "王大明"}, "监护人电话"),
    ],
)
def test_an_incomplete_guardian_is_refused_rather_than_dropped(volunteers, cells, missing):
    job = volunteers.run_import(write_csv((*HEADER, *cells), [(*person_row(2), *cells.values())]))
    assert (job["state"], job["problems"][0]["column"]) == ("refused", missing)
    assert people(volunteers) == []


def test_organisation_and_team_are_found_within_the_scope(
    volunteers: ImportClient, clock: Any
) -> None:
    actor = Identity("c" * 24, "V1", (Grant("coordinator", "/"),))
    create_team(
        NewTeam(name="巧手队", organisation_id=VILLAGE),
        actor=actor,
        context=make_context(store=volunteers.store, clock=clock),
    )
    head = (*HEADER, "所属组织", "志愿服务队")
    rows = [(*person_row(2), "和平村", "巧手队"), (*person_row(4), "310101001", "")]
    rows += [(*person_row(6), "别的镇", ""), (*person_row(8), "", "没有的队")]
    job = volunteers.run_import(write_csv(head, rows), accept_valid="true")
    assert counts(job) == ("done", 2, 0, 2)
    assert [p["column"] for p in job["problems"]] == ["所属组织", "志愿服务队"]
    first, second = people(volunteers)
    assert (first["organisation_id"], len(first["team_ids"])) == (VILLAGE, 1)
    assert second["organisation_id"] == TOWN


def test_the_template_has_every_listed_column_and_drop_downs(volunteers: ImportClient) -> None:
    titles = volunteers.get("template?format=csv").data.decode("utf-8-sig").strip().split(",")
    assert {"姓名*", "证件号码", "本人同意*"} <= set(titles)
    assert "来源" not in titles
    book = volunteers.get("template").data
    with pytest.raises(NotATable, match="no data rows"):
        extract_table(COLUMNS, None, ("template", book))
    with zipfile.ZipFile(io.BytesIO(book)) as packed:
        sheet = packed.read("xl/worksheets/sheet1.xml").decode()
    assert '"居民身份证,护照,' in sheet
    assert volunteers.client.get(f"{volunteers.path}/template").status_code == 401
