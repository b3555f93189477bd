"""Titles, sheet names and notes in the style of offices' files mostly raise no question."""

import pytest

from shared.imports.extraction import extract_table
from shared.imports.organisations import OrganisationNames
from tests.support.workbooks import build_workbook
from tests.unit.shared.imports.likely_answers_helpers import HOURS

# The selected town comes first.
OFFICES = ("乌兰木伦镇妇联", "青禾村妇联", "哈沙图阿贵村妇联", "锦绣江南社区妇联", "桥头村妇联")
TITLES = (
    "乌兰木伦镇妇联2025年度巾帼志愿服务时长统计表",
    "伊金霍洛旗乌兰木伦镇巾帼志愿者花名册",
    "浙江省绍兴市柯桥区妇女联合会志愿者信息登记表",
    "长阳土家族自治县妇联志愿服务台账",
    "经济技术开发区妇联志愿者名册",
    "哈沙图阿贵村2025年1-6月志愿服务记录",
    "锦绣江南社区新时代文明实践站志愿服务积分台账",
    "2024—2025年度志愿服务时长汇总表（截至2025年12月底）",
    "青禾村“巾帼心向党”志愿服务活动签到表",
    "2025年“三八”妇女节活动志愿者名单",
    "2025年春节走访慰问活动志愿者签到表",
    "关于报送2025年第三季度志愿服务时长的统计表",
    "青禾村党群服务中心志愿者服务时长公示",
    "桥头村春风志愿服务队队员名册",
    "青禾村人居环境整治志愿服务记录表",
    "附件1",
    "附表2-1：",
    "填报单位（盖章）：乌兰木伦镇妇联    填报日期：2025年12月20日",
    "单位：小时",
    "单位：锦绣江南社区妇联    负责人：何静    联系电话：13800138000",
    "统计时段：2025.1.1-2025.6.30",
    "巾帼心向党 建功新时代",
    "奉献、友爱、互助、进步",
    "弘扬雷锋精神，共建美好家园",
)
SHEET_NAMES = (
    *("Sheet1 (2)", "总表", "1-3月", "2025.03", "桥头", "锦绣江南", "哈沙图阿贵村"),
    *("附件3", "25年下半年", "打印版"),
)
NOTES = (
    "填表人：何静    审核人：周敏    填表日期：2025年12月20日",
    "妇联主席签字：        （盖章）",
    "注：本表一式两份，村妇联、镇妇联各存一份。",
    "注：此表请于每月25日前报镇妇联。",
    "说明：服务时长以小时为单位。",
    "第1页，共3页",
)


def list_doubted_words(text, kind):
    """Return the words that a review asks about when the text stands around a table of hours."""
    rows = [["姓名", "日期", "时长"], ["王兰", "2025-03-05", "2"], ["李梅", "2025-03-06", "3"]]
    books = {
        "title": {"Sheet1": [[text], *rows]},
        "sheet name": {text: rows},
        "note": {"Sheet1": [*rows, [text]]},
    }
    paths = ["/0/", *(f"/0/{number}/" for number in range(1, len(OFFICES)))]
    nodes = [
        {"_id": str(number), "name": name, "path": path, "code": "", "status": "active"}
        for number, (name, path) in enumerate(zip(OFFICES, paths, strict=True))
    ]
    columns, interpret = HOURS
    file = ("a.xlsx", build_workbook(books[kind]))
    options = {"for_review": True, "places": OrganisationNames(nodes, "0")}
    table = extract_table(columns, None, file, interpret=interpret, **options)
    assert len(table.rows) >= 2
    return [word for unused in table.unused_text if unused.is_governing for word in unused.words]


def test_few_ordinary_texts_are_asked_about():
    kinds = {"title": TITLES, "sheet name": SHEET_NAMES, "note": NOTES}
    doubts = {text: list_doubted_words(text, kind) for kind in kinds for text in kinds[kind]}
    assert {text for text, words in doubts.items() if words} == set(), doubts


@pytest.mark.parametrize(
    ("text", "kind", "word"),
    [
        ("锦绣江南（作废）", "sheet name", "作废"),
        ("“巾帼心向党”活动未到人员名单", "title", "未到"),
        ("作废长阳土家族自治县志愿服务台账", "title", "作废"),
        ("注：本表一式两份，3月按双倍计。", "note", "双倍"),
        ("注：此表请于每月25日前报镇妇联，周末除外。", "note", "除外"),
        ("注：25日前报名的按双倍计。", "note", "双倍"),
    ],
)
def test_a_word_beside_ordinary_ones_is_still_asked_about(text, kind, word):
    assert word in " ".join(list_doubted_words(text, kind))
