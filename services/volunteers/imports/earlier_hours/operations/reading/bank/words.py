"""The words with which time banks head their columns and describe their lines.

A heading has a ``Role`` only if, without its period, unit and filler words, all of it matches that
role. So 本月兑换（小时） (redeemed this month, hours) is spending, while 兑换物品 (goods redeemed)
and 消费维权 (consumer rights) are not.
"""

import re
from enum import Enum, auto
from typing import NamedTuple

from shared.imports.columns import normalise_code
from shared.imports.layout import Heading
from shared.parsing.partial_dates import UNKNOWN, split_when

# Matches "时间银行台账" (time bank), "爱心存折" (passbook); not "农业银行" (a real bank).
BANK_CAPTION = re.compile(
    "(?:时间|爱心|志愿|公益|互助)(?:银行|储蓄)|存折|存取|时间币|time ?bank", re.I
)
# Matches "积分" (points), "爱心币" (care coins); not "分钟" (minutes).
POINTS = re.compile("积分|分值|点数|(?:时间|爱心|公益|志愿|服务)[币券]|points?|coins?", re.I)
SPENDING = (
    "兑[换现出]|支取|支出|消费|消耗|提取|取出|取用|抵扣|换购"
    "|redeem(?:ed)?|spent|withdraw(?:n|als?)?"
)
OTHER_OUTFLOW = (
    "使用|用掉|用去|花费|转出|转赠|赠出|捐[赠出献]|核销|过期|失效|扣[除减]|减少|借方|[取用支]"
    "|used|debit"
)
DEPOSITING = (
    "存入|存储|储存|储蓄|新增|收入|入账|获[得取]|所得|赚取|增加|贷方|[存收]|deposit(?:ed|s)?|earned"
)
RECEIVING = "转入|[获受]赠|赠送|奖励|利息|received|bonus"

_BALANCE = (
    "余额|结余|结存|剩余|尚余|现[有存]|[余净]|[可未待](?:兑换?|使?用|支取|消费)|结?转下[月年期]"
    "|balance|remaining|available"
)
# Matches "上月结余" (last month's balance), "期初" (opening); not "本月结余" (this month's).
_EARLIER = re.compile(
    "上[月年期季次]度?[末底]?|[期月年]初|[去往]年|原有|前期|初始|opening|previous"
)
_CUMULATIVE = re.compile("累[计积]|总|历[年史]|截[至止]|至今|total|cumulative")
_THIS_YEAR = re.compile("[本今当全]年度?|年度")
_THIS_PERIOD = re.compile("[本当][月期季次周]度?")
# Matches "(小时)" (hours), "(+/-)"; not "(元)" (yuan).
_UNIT = re.compile(r"\((?:单位:?)?(?:个?小时|分钟?|时|个|枚|h|hours?|min(?:ute)?s?|[-+±/、]+)\)")
_TIME = re.compile("时长|时数|工时|小时|分钟|hours?|minutes?")
_GOODS = re.compile("物品|实物|商品|礼品")
# Words that do not affect a role. Matches "个人账户" (personal account); not "余额" (balance).
_FILLER = re.compile(
    "时间银行|爱心|志愿者?|服务|公益|个人|账[户面]|存折|当前|目前|现在|实际|[期月年][末底]|[合小共]计|情况"
    # 存取 and 收支 are filler in 收支余额. Alone or in 存取数量 they stay, and mean CHANGE.
    r"|存取(?=.)(?!时|小时|数)|收支(?=.)(?!时|小时|数)|[已共]经?|时间|数额?|额度|current|closing|served"
    r"|[\s/:_、]|\(\)"
)


class Role(Enum):
    PLAIN = auto()  # 服务时长, 累计: nothing but words for hours and totals
    DEPOSIT = auto()
    CHANGE = auto()  # deposits and spending in one column
    RECEIVED = auto()  # gifts and bonuses, which are no service
    SPENT = auto()
    OTHER_OUTFLOW = auto()  # 捐赠 is spending only in a bank, and an activity elsewhere
    OPENING = auto()
    BALANCE = auto()


# The first full match wins. SPENT also matches the words of OTHER_OUTFLOW, so it must follow it.
# PLAIN matches when nothing is left of the heading.
_ROLES = {
    Role.PLAIN: re.compile(""),
    Role.DEPOSIT: re.compile(f"(?:{DEPOSITING}|折[合算])+"),
    Role.CHANGE: re.compile("变[动化更]|增减|发生额?|交易|存取|收支|[数量]?量|amount|change"),
    Role.RECEIVED: re.compile(f"(?:{DEPOSITING}|其他)*(?:{RECEIVING})+|其他(?:收入|存入)"),
    Role.BALANCE: re.compile(f"(?:{_BALANCE})+"),
    Role.OPENING: re.compile("结转|承前|broughtforward"),
    Role.OTHER_OUTFLOW: re.compile(f"(?:{OTHER_OUTFLOW})+"),
    Role.SPENT: re.compile(
        f"(?:{SPENDING}|{OTHER_OUTFLOW}|[兑换]|其他)*(?:{SPENDING}|{OTHER_OUTFLOW}|兑)"
    ),
}


class BankHeading(NamedTuple):
    role: Role
    is_cumulative: bool
    is_yearly: bool
    """True for 本年 (this year), which may stand beside 本月 (this month)."""
    is_periodic: bool
    """True for the current period without a date, such as either of those."""
    is_dated: bool
    """True for a named period, such as 3月 (March)."""
    is_points: bool
    is_time: bool
    """True if the heading says hours or minutes."""


def read_bank_heading(heading: Heading) -> BankHeading | None:
    """Return what a heading would mean in a time bank, or None if it says anything else.

    >>> def read(text):
    ...     return read_bank_heading(Heading(text, 0, (text,)))
    >>> read("本月兑换（小时）").role.name  # redeemed this month, in hours
    'SPENT'
    >>> read("上月结余").role.name  # last month's balance
    'OPENING'
    >>> read("兑换物品") is None  # goods redeemed
    True
    """
    whole = "".join(normalise_code("".join(heading.parts)).casefold().split())
    is_time = bool(_TIME.search(whole))
    when, text = split_when(_UNIT.sub("", whole))
    is_yearly = bool(_THIS_YEAR.search(text))
    is_periodic = is_yearly or bool(_THIS_PERIOD.search(text))
    is_cumulative = bool(_CUMULATIVE.search(text)) and not is_yearly
    role = _read_role(text, is_time=is_time, is_cumulative=is_cumulative)
    # ``is_undated`` marks a span across years, such as 2018-2019. A heading without a date is
    # UNKNOWN.
    if role is None or not whole or when.is_undated:
        return None
    return BankHeading(
        role=role,
        is_cumulative=is_cumulative,
        is_yearly=is_yearly,
        is_periodic=is_periodic,
        # The date in 截至2019年 (up to 2019) ends a total, and is not the column's period.
        is_dated=when != UNKNOWN and not (is_cumulative and "截" in whole),
        is_points=bool(POINTS.search(whole)) and not is_time,
        is_time=is_time,
    )


def _read_role(text: str, *, is_time: bool, is_cumulative: bool) -> Role | None:
    """Strip the words for periods and units from a heading, and look up the role of the rest."""
    rest = text
    # _FILLER must come last, or it would take 时间 out of 时间币, and 月末 out of 上月末.
    for pattern in (_EARLIER, _THIS_YEAR, _THIS_PERIOD, _CUMULATIVE, POINTS, _TIME, _FILLER):
        rest = pattern.sub("", rest)
    if is_time:
        rest = _GOODS.sub("", rest)  # 兑换物品时长 is the hours spent on goods
    role = next((role for role, words in _ROLES.items() if words.fullmatch(rest)), None)
    if _EARLIER.search(text):
        return _earlier_role(role, rest, is_cumulative=is_cumulative)
    # A bare 使用 (use) is vague, but "already used", "hours used" and "total used" are spending.
    says_already_used = "已用" in text or "已使用" in text
    says_amount_used = rest == "使用" and (is_time or is_cumulative)
    if role is Role.OTHER_OUTFLOW and (says_already_used or says_amount_used):
        return Role.SPENT
    return role


def _earlier_role(role: Role | None, text: str, *, is_cumulative: bool) -> Role | None:
    """Read 上月结余 and 上月累计存入 as the opening balance. 上月存入 only repeats a month."""
    if role in (Role.PLAIN, Role.BALANCE, Role.OPENING) or text in ("转入", "结转余额"):
        return Role.OPENING
    return Role.OPENING if role is Role.DEPOSIT and is_cumulative else None
