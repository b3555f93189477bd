"""Lists as survey tools and other systems export them.

WENJUANXING and TENCENT are one volunteer's row, as {heading: cell}, from two Chinese survey tools.
VOLUNTEERS and ACTIVITIES are the columns of the two imports.
"""

from datetime import UTC, datetime

import pytest

from services.activities.workspace.import_export.domain.rows import activity_from_rows
from services.activities.workspace.import_export.operations.columns import COLUMNS as ACTIVITIES
from services.volunteers.core.registration.operations.columns import COLUMNS as VOLUNTEERS
from shared.imports.extraction import extract_table
from shared.refusal import Refusal
from shared.spreadsheets import write_csv

WENJUANXING = {
    "序号": "1",
    "提交答卷时间": "2026/9/3 12:00:00",
    "来源": "微信",
    "来源详情": "N/A",
    "1、您的姓名：": "王小芳",
    "2、您的性别 [单选题]": "B.女",
    "3、请输入您的手机号码：": "13800138000",
    "4、您的特长有哪些？【多选题】": "急救┋其他〖手语〗",
    "5、邮箱": "(空)",
    "6、监护人": "(跳过)",
    "7、您是否同意《个人信息处理说明》？": "我已阅读并同意",
    "8、是否同意调剂": "否",
}
TENCENT = {
    "提交时间（自动）": "2026年9月3日 12:00",
    "你的姓名是？（必填）": "王小芳",
    "性别：（必填）": "女",
    "联系电话（必填）": "\u202d13800138000\u202c",
    "特长（可多选）": "急救, 手语",
    "邮箱": "没有",
    "监护人": "无",
    "是否同意（必填）": "是，我同意",
    "提交者（自动）": "芳🌹",
}


def read(columns, cells, mapping=None):
    """Import a one-row CSV file, and return its parsed values by field."""
    [row] = extract_table(columns, mapping, ("a.csv", write_csv(cells, [cells.values()]))).rows
    return {
        column.name: column.value(row.field_map.text(column.name, row.cells), row.field_map.dates)
        for column in columns
    }


def activity(cells, mapping=None):
    """Import one activity: ``cells`` added to a title, kind, number of places and date."""
    usual = {"名称": "义诊", "类别": "健康", "人数": "十二人", "日期": "2031-03-05"}
    values = read(ACTIVITIES, usual | cells, mapping)
    return activity_from_rows([values], UTC, datetime(2026, 1, 1, tzinfo=UTC))


@pytest.mark.parametrize("cells", [WENJUANXING, TENCENT])
def test_a_survey_export_is_read_as_downloaded(cells):
    assert {name: value for name, value in read(VOLUNTEERS, cells).items() if value} == {
        "name": "王小芳",
        "sex": "female",
        "phone": "13800138000",
        "skills": ["急救", "手语"],
        "consent": True,
    }


@pytest.mark.parametrize(
    ("cells", "reason"),
    [
        ({"7、您是否同意《个人信息处理说明》？": "1"}, "option numbers"),
        ({"7、您是否同意《个人信息处理说明》？": "是，不同意"}, "yes/no"),
        ({"9、姓名": "王大明"}, "Two columns"),
        ({"1、您的姓名：": "无"}, "is required"),
    ],
)
def test_unclear_survey_answers_are_refused(cells, reason):
    with pytest.raises(Refusal, match=reason):
        read(VOLUNTEERS, WENJUANXING | cells)


def test_the_word_none_is_kept_as_an_activitys_risks():
    assert activity({"时间": "9:00-11:00", "风险": "无"})["risks"] == "无"


@pytest.mark.parametrize("field", ['ends = "03/05/2031 12:00"', 'times = "06:00-12:00"'])
def test_a_mapped_date_format_keeps_the_time(field):
    mapping = f"""dates = ["%m/%d/%Y %H:%M"]
        [fields]
        title = "{{名称}}"
        kind = "other"
        places = "4"
        starts = "03/05/2031 06:00"
        {field}"""
    [shift] = activity({}, mapping.encode())["shifts"]
    assert f"{shift['start']:%m-%d %H} {shift['end']:%H}" == "03-05 06 12"


@pytest.mark.parametrize(
    ("cells", "reason"),
    [
        ({"时间": "9:00", "时长": "2:75"}, "a duration"),
        ({"时间": "9:00", "时长": "两三小时"}, "a duration"),
        ({"时间": "9:00 两三小时"}, "Time not recognised"),
        ({"时间": "9:00 30小时"}, "Time not recognised"),
        ({"时间": "9:00-17:00", "时长": "6"}, "8 hours apart"),
        ({"时间": "9:00", "时长": "2", "结束日期": "2031-03-09"}, "is a date range"),
        ({"开始时间": "9:00", "结束时间": "11:00", "结束日期": "2031-03-09"}, "is a date range"),
        ({"日期": "2031-03-05T06:00:00-08:00"}, "UTC offset"),
        ({"日期": "2031年十十月5日"}, "a date with its year"),
        ({"日期": "2019-03-05", "时间": "9:00-11:00"}, "archive"),
    ],
)
def test_no_part_of_a_time_is_dropped(cells, reason):
    with pytest.raises(Refusal, match=reason):
        activity({"人数": "4", **cells})
