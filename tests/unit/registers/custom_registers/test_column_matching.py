"""Columns are matched by heading, unit and values together, and a weak guess is never ticked."""

import pytest

from services.registers.records.custom_registers.cases.reading.reader import RegisterReader
from services.registers.records.custom_registers.cases.row_type import choose_listed
from services.registers.records.custom_registers.domain.definitions import is_about_people
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.reading.naming import name_row
from tests.unit.registers.custom_registers.sheets import (
    TODAY,
    accept_all,
    define,
    parse_column,
    read_once,
    workbook,
)

VISITS = "amount @走访日期 被走访人 走访情况 走访人"


def list_ticks(register, sheet):
    [question] = read_once(define(register), workbook(sheet))[1]
    return question.ticks


@pytest.mark.parametrize(
    ("columns", "sheet", "row"),
    [
        ("+被子:床 +物资价值:元", "毛毯（条）|棉被（床）|折合金额\n3|1|245", "1 245"),
        ("+物资价值:元", "发放棉被（床）\n1", "-"),
        ("+物资价值:元", "发放物资\n2箱", "-"),
        ("+大米:公斤 +食用油:桶", "面粉（斤）|菜籽油（桶）\n20|1", "- 1"),
        ("+大米:公斤 +面粉:公斤", "白面（斤）|香米/斤\n10|20", "10 5"),
        ("+大米:公斤", "大米（袋）\n2", "-"),
        ("+大米:箱 +牛奶:箱", "数量\n2", "- -"),
        ("=贷款期限:月", "期限（年）\n1.5", "18"),
        ("=贷款期限:月", "贷款期限（年）\n2", "24"),
        ("=贷款期限:个月", "贷期\n半年", "-"),
        ("=贷款期限:月", "期限\n半年", "6"),
        ("=贷款期限:年", "贷款期限/月\n18", "1.5"),
        ("=贷款期限:月", "贷款期限（季）\n2", "-"),
        ("+产值:万元", "产值（年）\n30", "30"),
        ("+面积:亩", "面积（英亩）\n2", "-"),
        ("+时长:小时", "用时（分钟）\n20", "0.3333"),
        ("+课时:课时", "学时\n6", "6"),
        ("?是否还清:是/否", "是否脱贫|是否结清\n是|未结清", "否"),
        ("?是否还清:是/否", "是否脱贫\n是", "-"),
        ("?是否需要跟进:是/否", "需跟进\n√", "是"),
        ("联系电话", "监护人电话|志愿者电话\n13800138000|13900139000", "-"),
        ("+奖金:元 +补贴:元", "交通补助|奖励\n50|200", "200 50"),
        ("+慰问金额:元 +物资金额:元", "金额\n200", "- -"),
        ("+参加人数:人 +时长:小时", "服务时间|受益群众\n2|120", "120 2"),
        ("经手人", "审核人|经办人\n李强|张敏", "张敏"),
        ("资金来源", "经费渠道\n县财政", "县财政"),
        ("?类别:两癌/低保", "类别\n“两癌”", "两癌"),
        ("?类别:单亲母亲/低保", "困难类型\n单亲", "单亲母亲"),
        ("?类别:单亲母亲/低保", "类别\n非低保", "-"),
        ("?所在村:青禾村/东丰村", "村别\n东丰", "东丰村"),
        ("~培训日期", "培训日期\n2025.8.3-8.7", "2025-08-03"),
        ("~培训日期", "培训日期\n2025、9、24", "2025-09-24"),
        ("~成立日期", "评选时间\n2025.9.24", "-"),
    ],
)
def test_first_answers_give_the_right_value_or_none(columns, sheet, row):
    heading, cells = sheet.split("\n")
    file = workbook(f"姓名|{heading}\n王秀英|{cells}")
    assert accept_all(define(f"stock 姓名 {columns}"), file).rows == [f"王秀英 {row}"]


def test_the_visited_the_visitor_and_the_notes_stay_apart_under_a_subtitle():
    sheet = """入户走访记录
    ||（2025年第四季度）
    走访时间|走访人员|了解情况及诉求|走访对象
    10.9|王秀英、张敏|父母在外务工，想要台灯|田小雨"""
    reading = accept_all(define(VISITS), workbook(sheet, "C2:D2"))
    assert reading == (["2025-10-09 田小雨 父母在外务工，想要台灯 王秀英、张敏"], ["meanings"])


def test_neither_notes_nor_the_visitor_name_the_rows():
    sheet = "走访日期|走访人员|回访\n2025-10-09|王秀英|父母在外务工，想要台灯"
    assert accept_all(define(VISITS), workbook(sheet)).rows == ["2025-10-09 - - 王秀英"]


def test_a_match_and_its_unit_are_one_line():
    [tick] = list_ticks("stock 姓名 +贷款金额:元", "单位：万元\n姓名|金额\n王秀英|5")
    assert tick.zh == "金额 → 贷款金额 · 如 5万元 = 50,000元"


def test_a_weak_match_is_offered_unticked_and_can_be_taken():
    register = "stock 姓名 +大米:公斤"
    sheet = "姓名|口粮（斤）\n王秀英|20"
    [tick] = list_ticks(register, sheet)
    assert not tick.is_on
    reading = accept_all(define(register), workbook(sheet), add_choices(None, tick.on))
    assert reading == (["王秀英 10"], [])


@pytest.mark.parametrize(
    ("columns", "sheet", "key"),
    [
        ("+产值:万元", "姓名|产值\n王秀英|", "sum c2"),
        ("?类别:单亲母亲/低保", "姓名|类别\n王秀英|单亲", "value of c2: 单亲"),
        ("~日期", "姓名|日期\n王秀英|2025.3.5\n李桂兰|4月6日", "year of 1"),
    ],
)
def test_a_declined_line_becomes_a_question(columns, sheet, key):
    register = f"stock 姓名 {columns}"
    [tick] = list_ticks(register, sheet)
    questions = read_once(define(register), workbook(sheet), add_choices(None, tick.off))[1]
    assert [question.key for question in questions] == [key]


def test_the_review_explains_a_range_and_calls_a_row_by_its_name():
    reader = RegisterReader(define(VISITS), TODAY)
    file = workbook("走访日期|被走访人\n2025.8.3-8.7|田小雨")
    table = extract_table(reader.columns, None, file, interpret=reader.interpret)
    assert "取开始日期" in table.defaults["ranges in 走访日期"][0]
    assert name_row(table.rows[0], reader.columns)[0] == "田小雨"


def test_columns_of_people_are_recognised_by_their_headings():
    people = ["被走访人", "走访人员", "救助对象", "讲师", "爱心妈妈", "=年龄", "受助者（签名）"]
    others = ["+参加人数:人", "=带动妇女", "对象类型", "名称", "人才类别"]
    assert [text for text in people + others if is_about_people(parse_column(text))] == people


def test_a_wide_registers_list_keeps_its_sums():
    register = define("stock 甲 乙 丙 丁 戊 己 庚 辛 壬 癸 +金额:元 @日期")
    assert "".join(item["name"] for item in choose_listed(register)) == "甲乙丙丁戊己庚金额日期"
