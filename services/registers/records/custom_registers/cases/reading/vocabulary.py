"""The words with which offices head their columns, grouped by what they mean.

The import uses them to recognise a register's column under another heading. In 累计贷款金额, the
*measure* is money (金额), the *subject* is a loan (贷款), and the *qualifier* is cumulative (累计).
A ``subject`` parameter is different: it is a heading as ``subject_of`` returns it. ``native`` is
the unit of the register's column. The order of patterns matters to ``find_first``.

Other modules compare the groups' names as strings, so search for a name before changing it.
"""

import re
from collections.abc import Mapping

from shared.imports.headings import normalise_heading
from shared.imports.place_names import name_key
from shared.imports.units import is_unit, split_unit
from shared.parsing.amounts import amount_in, is_money

Patterns = Mapping[str, re.Pattern[str]]


def _compile(**patterns: str) -> Patterns:
    return {name: re.compile(pattern) for name, pattern in patterns.items()}


TOTAL = re.compile("[合总小共]计|总(?=[人户金额数量面])|全年|total")
TOWN = re.compile(r"(?:所[在属])?[乡镇街][乡镇街道、/()]*(?:名称)?|town")
VILLAGE = re.compile(
    r"(?:所[在属]|行政)?(?:[镇乡]?村|社区)(?:[村居、/()]|社区?)*(?:名称?|别|妇联)?"
)
PHONE = re.compile("电话|手机|联系方式|phone|mobile")
DATE = re.compile("日期|时间|年月|[年月]份|年度|日子?$|生日|^月$|date")

NOT_AMOUNT = re.compile(
    "年龄|[得评]分|分数|排名|名次|[期年]限|率|比$|比例|号$|号码|编码|[星等]级|届|组别?$|期次|批次"
    f"|{PHONE.pattern}|日期|年月|[年月]份|年度|age$"
)
"""Numbers that no office adds up."""

# The things that a number can count. "lessons" is any duration, and "things" any other count.
MEASURES = _compile(
    money="金额|额度?$|资金|经费|费用?$|价值|产值|收入|增收|折[价款]|[问助励学本奖现]金|款$|贴息|补[助贴]$|投[资入]|[单总合]价|支出$",
    people="人数|人次|人员数|(?:妇女|学员|家长|会员|员工|学生|儿童)数?$|就业|用工|阳性|确诊|^[男女]性?$",
    households="户数|户次|家庭数",
    area="面积|亩数",
    weight="重量|产量",
    sessions="场次|[场次期]数",
    lessons="[学课用耗]时|时长|天数",
    things="数量|[件份套册]数",
)
_MEASURES_OF_UNITS = _compile(
    people="人次?$|^[名位]$",
    households="户次?$",
    area="亩|公顷|平",
    weight="[吨斤克]|kg",
    sessions="^(?:场次?|次|期)$",
    lessons="时$|天|分钟",
)

SUBJECTS = _compile(
    loan="[贷借]款|放[贷款]|发放|授信|本金",
    aid="[救补资]助|补贴|慰问|帮扶|扶持|发放|奖[励补金]|实发|拨付|领取|价值|折[价款]",
    gift="捐",
    output="产值|营业|销售|收入|产出",
    wages="增收|工资",
    investment="投[资入]|注册资",
    jobs="就业|[用务员职]工|从业|带动|吸纳|安置",
    attendance="参[加训与会]|[培受]训|学员|听[课众]|到[场会]|受[益众]|惠及|覆盖|服务|活动|开[展班课]|举办",
    visit="[走探家回]访|入户|探望|上门",
    term="期限|[贷借]期",
    members="[会成队社]员",
    screening="筛查|检查|体检",
    teachers="[教讲老]师|师资",
    volunteers="志愿者",
    founding="成立|创[建办]|建[立校成]|注册|挂牌|开[办业]",
    award="[认评]定|命名|获[评得奖]|授[牌予]|评选|表彰",
)
"""The things that an amount or a date can be about."""

QUALIFIERS = _compile(
    women="女",
    planned="申[请报]|计划|拟|^应|目标|预算",
    cumulative="累计",
    group="脱贫|低保|低收入|残疾|困难|儿童|党员|留守",
    diagnosis="确诊|阳性",
    men="男",
    part="其中",
    interest="贴息|利息",
    repayment="还[款贷]|[归已]还|到期|截止|结束|终止|退出",
    balance="余额|结余|剩余",
    earlier="[上去往]年",
    own_funds="自筹|配套",
    rate="[人户平月]均|标准|单价|每[人户]",
    birth="出生|生日",
    filing="[填制][报表]|录入|更新",
    relative="配偶|丈夫|家属|担保|监护|紧急",
    # 经办人 is a clerk, but 经办银行, 经办机构 and 经办单位 are not.
    clerk="经[办手](?![银机单])",
    checker="审[核批]|验收人|包[村户]",
    signature="签[名字]|签收(?![人日时])",
)
"""Words that make a column something else than the plain heading: 其中妇女, 贴息金额, 担保人."""
MILD_QUALIFIERS = frozenset(("women", "planned", "cumulative", "group", "diagnosis"))
"""Qualifiers that may describe the whole, as 妇女人数 does if only women are counted."""

TEXTS = _compile(
    phone=f"(?:{PHONE.pattern})号?码?$",
    leader="(?:负责|带头|创办|联系|领办|法|代表)人$|法人代表$|校长$|理事长$|业主$",
    teacher="(?:主讲|授课|宣讲)(?:人|专家)?$|[讲教老]师$",
    donor="捐[赠款助](?:方|人|者|单位|企业)$|爱心(?:企业|单位|人士)$",
    # The person whom a row is about. "^$" matches 姓名 once ``meaning_of_text`` has removed that.
    # It precedes "staff", so that 被走访人 is not taken for 走访人.
    person="(?:[借贷]款|申[请报]|受[助益赠访]|领[取款用]|签收|当事|[救资]助|慰问|被..)(?:人员?|者|户|妇女)$"
    "|户主$|患者$|对象$|学员$|儿童$|学生$|^$",
    staff="(?:经[办手]|承办|办理|登记|记录|发放|[走探家回]访|入户|帮扶|结对|责任|调解|接待|工作)"
    "(?:人员?|者|干部)$|[调解格]员$|爱心妈妈$",
    place="地点$|[地住校]址$|场[所地]$|位置$",
    goods="物[资品]$|慰问品$|品名$",
    illness="[病癌]种$|[疾患]病(?:类[型别]|情况|种类)?$|诊断(?:结果)?$|癌症(?:类[型别]|种类)$",
    grade="级别$|[等星层]级$",
    category="类[别型]$|[种分]类$",
    bank="银行$|机构$|[贷办]行$",
    purpose="用途$|(?:经营|创业)(?:项目|范围|内容)$|产业$",
    organiser="[主承举]办(?:单位|方)$",
    product="产品$",
    source="来源$|渠道$",
    remark="备注$|说明$|附注$",
    hardship="(?:家庭|困难|致困|致贫|基本)(?:情况|状况|原因)$",
    outcome="结果$|(?:处理|办理|解决|落实)情况$",
    # A written account of what happened, not a bank account.
    account="情况$|诉求$|记录$|[摘纪]要$|事由$|问题$",
    topic="项目$|[主课标专]题$|内容$|课程$|培训班$|活动$",
)
"""The meanings of columns of text, by the end of the heading."""
PEOPLE = frozenset(("leader", "teacher", "donor", "person", "staff"))

# Each keyword is the spelling that ``unify`` puts in place of its pattern.
_SYNONYMS = _compile(
    日期="时间|年月日?|[年月]份|年度|^月$",
    还清="结清|还完|清偿",
    经办="经手",
    课时="学时",
    年龄="周岁|岁数",
    补贴="补助",
    资金="经费",
    跟进="跟踪",
    棉被="被子|被褥",
    食用油="^(?:菜籽?|花生|色拉|大豆|食)?油$",
)
# The question around a subject: 是否已 in 是否已还清. A prefix must leave two characters.
_YES_OR_NO = re.compile("^(?:是否|有无)?(?:需要?|已经?)?(?=..)|与否$")
_PERIOD_UNIT = re.compile("年|个?月|周")
# A heading's possible unit. Group 1 is 万元 in 收入(万元/年), and group 2 is 亩 in 面积/亩.
_LAST_WORD = re.compile(r"(?:\((?:单位:?)?([^()/]+)(?:/[^()]+)?\)\W*|/([^()/]+))$")


def is_anothers_phone(subject: str) -> bool:
    """Check whether a heading says whose phone it is, as 志愿者电话 does."""
    return bool(re.sub(f"{PHONE.pattern}|联系|本人|移动|号码?", "", subject))


def unify(subject: str) -> str:
    """Spell alike what means the same: 是否需要跟进 and 需跟踪 both become 跟进."""
    for word, pattern in _SYNONYMS.items():
        subject = pattern.sub(word, subject)
    return _YES_OR_NO.sub("", subject)


def subject_of(heading: str) -> str:
    """Return a heading without its unit and its remarks in brackets."""
    text = normalise_heading(heading)
    text = re.sub(r"\([^()]*\)", "", text) or text
    before, _, unit = text.rpartition("/")
    return before if before and is_unit(unit) else split_unit(text)[0] or text


def find_all(patterns: Patterns, text: str) -> set[str]:
    return {name for name, pattern in patterns.items() if pattern.search(text)}


def find_first(patterns: Patterns, text: str) -> str:
    return next((name for name, pattern in patterns.items() if pattern.search(text)), "")


def meaning_of_text(subject: str) -> str:
    """Return "leader" for 负责人姓名, "person" for 姓名 and "topic" for 工坊名称."""
    if subject.endswith(("姓名", "名字")):
        return find_first(TEXTS, subject[:-2]) or "person"
    if subject.endswith("名称"):
        return (subject[:-2] and find_first(TEXTS, subject[:-2])) or "topic"
    return find_first(TEXTS, subject) if subject else ""


def unit_in(heading: str) -> str:
    """Return the unit that a heading ends in: 万元 for 产值（万元） and for 收入（万元/年）."""
    match = _LAST_WORD.search(name_key(heading))
    if match and is_unit(word := match[1] or match[2]):
        return word
    return "" if match and match[1] else split_unit(heading)[1]


def unit_for(parts: tuple[str, ...], native: str) -> str:
    """Return the unit in the lowest line of a heading that has one.

    年 is the unit in 期限（年） for a column of months, but only a remark in 产值（年）.
    """
    is_span = _PERIOD_UNIT.fullmatch(native) or measure_of_unit(native) == "lessons"
    for part in reversed(parts):
        match = _LAST_WORD.search(name_key(part))
        word = (match[1] or match[2]) if match else re.sub("^.*([年月])数$", r"\1", part)
        if unit := word if is_span and _PERIOD_UNIT.fullmatch(word) else unit_in(part):
            return unit
    return ""


def converts(unit: str, native: str) -> bool:
    """Check whether numbers in one unit can be kept in another.

    人次 (attendances) is accepted for 人. A bare 千 or 万 multiplies any unit.
    """
    is_attendance = (unit, native) == ("人次", "人")
    return is_attendance or unit in ("千", "万", native) or bool(amount_in(f"1{unit}", native))


def measure_of_unit(unit: str) -> str:
    if is_money(unit) or unit == "万":
        return "money"
    return find_first(_MEASURES_OF_UNITS, unit) or ("things" if unit else "")


def measure_of_heading(parts: tuple[str, ...]) -> str:
    """Return what a column of numbers counts, by the lowest line of its heading that says so."""
    for part in reversed(parts):
        if measure := measure_of_unit(unit_in(part)) or find_first(MEASURES, subject_of(part)):
            return measure
    return ""
