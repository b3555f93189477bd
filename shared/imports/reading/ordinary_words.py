"""Remove from the name of a sheet or section the words that cannot change how its table is read.

These are dates, places and the words with which offices name their lists. Do not add a word that
can narrow, cancel or convert rows, such as 原 (former), 不 (not) or 分钟 (minutes). A word that is
missing here only costs the uploader one confirmation.

>>> find_unknown_words("青禾村2019年巾帼志愿者花名册")
[]
>>> find_unknown_words("志愿服务时长统计表（周末除外）")  # except at weekends
['周末除外']
"""

import re
import unicodedata
from collections.abc import Iterable

_NUMERAL = r"[\d〇零一二两三四五六七八九十]"
DATE = re.compile(
    rf"第?{_NUMERAL}+ ?(?:年度?|月份?|[日号]|季度)|[上下]半年|(?:19|20)\d\d(?:[-/.]\d\d?){{0,2}}"
)
"""A date or a part of one, such as 2019年, 三月份 or 2019-03-05."""
# A time of the year without a number: the 底 (end) of 12月底, or a festival.
_SEASON = re.compile("(?<=[年月])底|元旦|(?:春|妇女|儿童|清明|端午|中秋|国庆|重阳)节")
# 第五届 (fifth term), 共12人 (12 people in all), or a bare number.
_COUNT = re.compile(rf"[第共]?{_NUMERAL}+[届批期页人名户]?")
_WORDS = (
    # Who keeps the list.
    "妇女联合会 妇联 妇女 巾帼 委员会 村委会 居委会 人民政府 办事处 协会 单位",
    "新时代 文明实践 党群 中心",
    # Who and what is on it.
    "志愿者 志愿 义工 服务 人员 队员 成员 会员 村民 居民 队伍 团队 组织 执委 执行 委员 主席 干部",
    "家庭 儿童 关爱 对象 爱心 妈妈 结对 帮扶 走访 困难 阵地 之家 微家 活动 项目 工作 个人 注册",
    "时长 时数 工时 小时 时间 银行 存折 值班 签到 考勤 出勤 参加 参与 报名 培训 开展 建设 管理",
    # What kind of service it is about.
    "慰问 探访 宣传 宣讲 普法 敬老 助老 助残 助学 义诊 义剪 文艺 演出 公益 学雷锋 三八 疫情防控",
    "人居环境 环境 整治 卫生 清洁 清扫 环保 垃圾分类 美丽庭院 乡村振兴 移风易俗 文明创建 巡逻",
    # What kind of list it is.
    "花名册 名册 名单 名录 台账 台帐 清单 登记 统计 汇总 明细 一览 记录 信息 情况 基本 通讯录 档案",
    "资料 数据 附件 附表 工作表 表格 模板 导入 导出 公示 摸底 排查 采集 年度 月度 季度 全年 每月",
    "全体 全部 所有 累计 合计 截至 截止 日期 名称 内容 主题 地点 地址 序号 备注 说明 盖章 公章",
    "填报 填表 制表 表示 打勾 流水 月报 计时 积分 邻里 互助 历年 留守 各月",
    "打印版 电子版 更新",
)
_ENGLISH_WORDS = (
    "sheet table list register roster log report record records data export summary details name "
    "names volunteer volunteers volunteering people members service hours activity activities "
    "date year month total note notes of the for and in women s federation january february "
    "march april may june july august september october november december"
)
_ORDINARY = frozenset(word for line in _WORDS for word in line.split())
_ORDINARY_ENGLISH = frozenset(_ENGLISH_WORDS.split())
# A character of a place's name. Those that negate or cancel are none: 作废东村 leaves 作废.
_NAME = r"[^\W\d不未非已拟废退除消补备待暂停]"
# A place or a group with up to three characters of its own: 青禾村, 助老组.
_PLACE = re.compile(rf"{_NAME}{{0,3}}?(?:社区|街道|网格|[省市县区镇乡村组队])")
# Characters that mean nothing once the words around them are gone.
_FILLER = re.compile("[表册簿单的及和与至到各全本此注为以年月日站所总甲乙丙丁]+")


def find_unknown_words(text: str, known: Iterable[str] = ()) -> list[str]:
    """List what is left of a text without ordinary words and the ``known`` ones."""
    rest = _normalise(text)
    words = _ORDINARY.union(filter(None, map(_normalise, known)))
    rest = re.sub(r"[a-z]+", lambda match: _unless_known(match[0], words), rest)
    for pattern in (_SEASON, DATE):
        rest = pattern.sub(" ", rest)
    # Longer words go first, so that 志愿 does not take the start of 志愿者.
    for word in sorted(words, key=lambda word: (-len(word), word)):
        if not word.isascii():
            rest = rest.replace(word, " ")
    rest = _COUNT.sub(" ", _PLACE.sub(" ", rest))
    return [word for word in re.findall(r"[^\W\d_]+", rest) if not _is_filler(word)]


def _normalise(text: str) -> str:
    """Fold width and case, and close up characters that are spaced out, as in 花 名 册."""
    text = unicodedata.normalize("NFKC", text).casefold()
    return re.sub(r"(?<=[^\x00-\x7f])\s+(?=[^\x00-\x7f])", "", text)


def _unless_known(word: str, known: frozenset[str]) -> str:
    return " " if word in known or word in _ORDINARY_ENGLISH else word


def _is_filler(word: str) -> bool:
    return len(word) == 1 if word.isascii() else bool(_FILLER.fullmatch(word))
