"""A new register takes its name and columns from a sheet."""

import pytest

from services.registers.records.custom_registers.cases.reading.suggestion import suggest_register
from shared.imports.organisations import OrganisationNames
from shared.spreadsheets import NotATable
from tests.unit.registers.custom_registers.office_layouts import LAYOUTS
from tests.unit.registers.custom_registers.sheets import TODAY, accept_all, define, workbook

_MARKS = {"counting_date": "@", "date": "~", "number": "+", "plain_number": "=", "choice": "?"}
_PATHS = {"青山镇妇联": "/t/", "青禾村妇联": "/t/a/", "桥头村妇联": "/t/b/"}
PLACES = OrganisationNames(
    (
        {"_id": path[-2], "name": name, "path": path, "code": "", "status": "active"}
        for name, path in _PATHS.items()
    ),
    "t",
)


def suggest(sheet, merges=""):
    return suggest_register(workbook(sheet, merges), PLACES, TODAY)


def describe(suggestion):
    texts = []
    for column in (item.column for item in suggestion.columns):
        setting = column["unit"] or "/".join(column["choices"])
        texts.append(
            _MARKS.get(column["kind"], "") + column["name"] + f":{setting}" * bool(setting)
        )
    return " ".join([suggestion.counting, *texts])


@pytest.mark.parametrize(
    ("name", "register"),
    [
        (
            "loans in yuan, with a form's line and signatures",
            "amount 借款人 +借款额度:元 +贴息金额:元 @放款时间",
        ),
        ("small loans in a register of yuan", "amount 姓名 +贷款金额:万元 @日期"),
        (
            "cancer relief with ditto marks",
            "amount 患者姓名 ~出生年月 患病类型 +补助资金:万元 @发放时间",
        ),
        (
            "training by sex, with shortened days",
            "amount 培训内容 @时间 +参训人数男:人 +参训人数女:人 授课老师",
        ),
        (
            "jobs in all and for women",
            "stock 工坊名称 +带动就业:人 +带动就业其中：妇女:人 +年销售额:元 +总投资:元",
        ),
        ("orchards in hectares", "stock 基地名称 +种植面积:亩 +年产值:元"),
        ("schools under a town's total", "stock 家长学校名称 校长 负责人手机 +学员数:人 @创办年月"),
        ("a ledger with a month and a day", "amount @日期 摘要 +支出金额:元"),
    ],
)
def test_columns_get_their_types_and_units(name, register):
    assert describe(suggest(LAYOUTS[name].sheet, LAYOUTS[name].merges)) == register


def test_the_title_outlasts_its_place_and_year():
    layout = LAYOUTS["loans in yuan, with a form's line and signatures"]
    suggestion = suggest(layout.sheet, layout.merges)
    assert (suggestion.title, suggestion.unit) == ("妇女小额贷款台账", "笔")
    assert (suggestion.owner, suggestion.row_count, suggestion.names_people) == ("B", 3, True)


def test_codes_stay_text_and_repeated_headings_are_told_apart():
    suggestion = suggest(
        """所在村|名称|编号|电话|电话|类别|年龄|银行卡号|
        外村|甲|007|13800138000|05758812|种植|40|6222020200112233445|有
        别村|乙|012|13900139000|05758813|养殖|51|6222020200112233446
        别村|丙|013|||种植|38"""
    )
    assert describe(suggestion) == "stock 名称 所在村 编号 电话 电话 E ?类别:种植/养殖 =年龄 I"
    assert [item.heading for item in suggestion.left_out] == ["银行卡号"]
    assert "13800138000" not in str(suggestion.columns)


@pytest.mark.parametrize("sheet", ["王秀英|13800138000\n李桂兰|13900139000", "序号|身份证号\n1|"])
def test_a_sheet_without_usable_headings_is_refused(sheet):
    with pytest.raises(NotATable):
        suggest(sheet)


def test_numbered_empty_lines_are_no_rows_and_any_column_of_names_is_personal():
    suggestion = suggest("序号|名称|结对\n1|竹编工坊|王秀英\n2|伞骨工坊|李桂兰\n3\n4\n合计")
    assert (suggestion.row_count, suggestion.names_people) == (2, True)


def test_no_unit_is_guessed_beside_a_column_of_units():
    sheet = "物资名称|数量|单位\n棉被|20|床\n图书|150|册"
    assert describe(suggest(sheet)).endswith("物资名称 =数量 单位")


def test_a_unit_stated_for_part_of_a_heading_is_no_question():
    sheet = workbook("贷款登记表\n金额单位：万元\n姓名|贷款金额|日期\n王兰|20|2025-02-10")
    read = accept_all(define("amount 姓名 +贷款金额:万元 @日期"), sheet)
    assert read == (["王兰 20 2025-02-10"], [])


@pytest.mark.parametrize("heading", ["所属村社", "村社", "所属村社区"])
def test_a_column_of_the_offices_villages_gives_each_row_its_organisation(heading):
    assert suggest(f"名称|{heading}\n巧手坊|青禾村\n读书角|桥头村").owner == "B"
