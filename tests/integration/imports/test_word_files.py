"""A list in a Word file is imported like the same list in a workbook."""

from tests.integration.imports.lists import VILLAGE
from tests.support.word_files import build_word_file


def test_two_tables_with_a_title_a_merged_village_and_a_signature_are_imported(volunteers):
    heading = ["序号", "所在村", "姓\n名", "手机号", "同意"]
    first = [
        heading,
        ["1", "和平村", "王芳", "13800000001", "是"],
        ["2", "^", "李梅", "13800000002", "是"],
    ]
    second = [["姓名", "同意", "手机号"], ["赵兰", "是", "13800000003"]]
    data = build_word_file(
        "附件1", "巾帼志愿者名单", first, "", "新增志愿者名单", second, "填表人：孙红"
    )

    job = volunteers.run_import(data)

    assert (job["state"], job["problems"]) == ("done", []), job
    people = volunteers.store.database["people"].find()
    assert {row["name"]: (row["phone"], row["organisation_id"] == VILLAGE) for row in people} == {
        "王芳": ("+8613800000001", True),
        "李梅": ("+8613800000002", True),
        "赵兰": ("+8613800000003", False),
    }
    assert volunteers.run_import(data)["repeated"] == 3
