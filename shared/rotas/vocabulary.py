"""The words around a rota's names and days that are known to change nothing, or likely to.

No list here decides whether a text is shown: any word that is not ORDINARY is. A word that is
missing from ORDINARY costs one question, and a wrong entry hides text, so add only what most
offices write.
"""

import re

from shared.parsing.text import HAN

_DOCUMENT = (
    "一览表|[名清][单册]|[月日]历|安排|排班|轮[值班流]|计划|接龙|通知|如下|考勤|统计|登记|记录|情况"
    r"|明细|附件|工作表\d*|sheet ?\d*|表格?|\b(?:rota|roster|schedule|duty|on|for|of|the)\b"
)
_OFFICE = (
    "(?:妇女|儿童|职工)[之微]家|新时代|文明实践[站所]?|党群|便民|妇联|[村居]委会?|社区|街道|中心"
    "|驿站|服务[站队点]?|志愿|工作|活动|单位|日常|固定"
)
_PEOPLE = (
    "律师|医生|老师|教师|家长|网格员|执委|干部|社工|同志|主[席任]|书记|人员?|各位|姐妹们?|大家好?"
)
_DAYS_AND_SHIFTS = (
    r"每[月周]|[本当]月|时[间段长]|班[次别]|小?组|周期|期限|[替代顶换调]班|签[到退]|[到在上]岗|说明"
    rf"|\d+(?:\.\d+)?个?(?:小时|[人名次])"
    rf"|(?<![{HAN}])[年月日号周份岗无的第至到名次时注节](?![{HAN}])"
)
ORDINARY = re.compile("|".join((_DOCUMENT, _OFFICE, _PEOPLE, _DAYS_AND_SHIFTS)))
"""Words that say what a rota is, whose it is and who serves, as in 妇联志愿者值班表."""

DISTRICT = re.compile(f"[{HAN}]{{2}}(?:[省市县镇乡村]|社区|街道|区)")
"""A venue in a title, such as 青禾镇. Of a longer name, the first characters stay unused."""

CHAT_SIGNS = re.compile(
    r"(?<=@)(?:所有人|全体成员|all\b)|(?<=\[)(?:玫瑰|爱心|太阳|抱拳|握手|合十|强|胜利|ok|拳头|加油"
    r"|鼓掌|微笑|愉快|呲牙|偷笑|憨笑|笑脸|捂脸|拥抱|庆祝|烟花|爆竹|礼物|咖啡|月亮|红包|福)(?=\])"
)
"""WeChat's call to everyone and its copied emoji. Other brackets may matter, as [作废] does."""

NO_DUTY = re.compile("[不无][需用]?(?:值班|安排|排班|开放)")
"""A denial of duty, whose words may each be ordinary: 无 (none) and 值班 (duty)."""

CANCELS = re.compile(
    f"作废|废止|无效|除外|除.+外|不含|{NO_DUTY.pattern}|暂停|停[止课诊]|取消"
    r"|顺延|推迟|改[到期至]|闭[馆园店]|关[闭门]|休息|[放休]假|\b(?:closed|cancell?ed|except|void)\b"
)
"""Words that take duty away, as in 9日暂停值班."""

VOID = re.compile(r"作废|废止|无效|过期|(?:暂停|取消)(?!期间)|\b(?:cancell?ed|void)\b")
"""Words by which a title or a sheet's name withdraws its whole rota."""

VOID_IN_NOTE = re.compile(
    r"(?:[本此该]表|以上|^\W*(?:备?注:)?)已?(?:作废|废止|无效)"
    "|(?:暂停|取消|停止)值[班勤]|值[班勤](?:暂停|取消)"
)
"""A note that withdraws this rota: 本表作废, but not 以前的值班表作废 (earlier rotas are void)."""

PART_OF_MONTH = re.compile("[上下前后]?半个?月|[上中下]?旬")
PERIODS = re.compile(
    f"{PART_OF_MONTH.pattern}|月[初中底末]|[单双][日号数]|最后|[每间]隔|假[日期]|[寒暑]假|季"
)
"""Days that the reader cannot list, such as 上半月 (the first half of the month)."""

ONLY = re.compile("[仅只]")

REPEATS_DAYS = re.compile(r"[从自止仅]|每?逢|每个|[一1]周|共[\d一二两三四五六七八九十]+天")
"""Words that add nothing to a range or a weekday: 从2日到6日, 每逢周五."""

OUTDATED = re.compile(r"(?<!\S)(?:[原旧][定版]?|[草初]稿|(?:调整|修[改订]|变更)前)(?!\S)")
"""Whole words for an earlier version: the 原 of 原值班表, but not that of 草原 (grassland)."""

VERSIONS = re.compile(
    "[草初]稿|过期|旧|原|调整|修[改订]|变更|更[新正]|最新|新[版表值]|^新$|拟|实际"
)
"""Words that set one column of a rota against another, as 原值班人 does."""

CONDITIONS = re.compile("节假日|法定|如[遇有需因]|若|遇|雨|不得|无故|严禁")
"""Words of a standing rule, such as 节假日除外, which a duty's own calendar usually follows."""

OPEN_ENDED = re.compile("[日号]起|从|截[至止]|开始|[以之][前后]|[日号]后|为止|除(?![外夕])")
"""Words that make a day the edge of a period, or all that is spared: 16日起暂停, 除周五外."""

PERIOD_EDGE = re.compile(rf"{OPEN_ENDED.pattern}|(?<![日号\d])至(?=\d)")
"""The same in a note, which may also give only a last day: 有效期至20日 (valid until the 20th)."""

ORDINALS = re.compile(r"[一二三四五六七八九十两\d单双首末初前后隔逢每起止外月周]")
"""Signs of counting or choosing among days, as in 逢单 (on odd days) or 头两个 (the first two)."""
