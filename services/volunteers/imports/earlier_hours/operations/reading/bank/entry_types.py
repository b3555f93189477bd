"""Decide what each line of a passbook is: by its sign, its running balance and its words.

For example::

    摘要 (description)       | 时长 (hours) | 余额 (balance)
    上年结转 (brought forward) | 10           | 10                OPENING
    敬老探访 (a visit)         | 2            | 12                SERVED
    兑换大米 (redeemed rice)   | 5            | 7                 SPENT

The user is asked about the words of lines that remain UNKNOWN. In ``names_deposits`` and
``names_spending``, "names" is a verb: the lines mention them.

SERVED counts a line's hours as service. RECEIVED (a gift), REFUND and SPENT change only the
balance, CORRECTION cancels earlier service, and TOTAL repeats other lines. An index counts the
table's data rows from 0, whereas a number is the row's number in the sheet.
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from services.volunteers.imports.earlier_hours.operations.cells import parse_figure
from services.volunteers.imports.earlier_hours.operations.reading.bank.words import (
    BANK_CAPTION,
    DEPOSITING,
    OTHER_OUTFLOW,
    RECEIVING,
    SPENDING,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import EntryType
from services.volunteers.imports.earlier_hours.operations.reading.table import holds, people_in_rows
from shared.imports.columns import normalise_code
from shared.imports.layout import Heading, Layout
from shared.imports.questions import ask_to_choose

DESCRIPTION = re.compile("摘要|事[由项]|用途|内容|项目|说明|description", re.I)
# Matches "业务类型" (type of transaction), "存/取" (in or out); not "摘要" (description).
_TYPE_HEADING = re.compile("类[型别]|种类|性质|业务|操作|方向|[存收].?[取支]|type", re.I)
_REMARK = re.compile("备注|note|remark", re.I)
# Headings such as 兑换状态 (status), whose cells may look like types but are none.
_STATUS = re.compile("是否|状态|意[愿向]|方式")
_FILLER = re.compile(r"时长|时间|积分|小时|记录|\s")
# Matches "存入" (deposit), "志愿服务" (service); not "存入有误" (wrong deposit).
_DEPOSIT = re.compile(rf"(?:志愿)?(?:服务|{DEPOSITING})+|[入增加+]|credit")
# Matches "支取" (withdrawal), "捐赠" (donation); not "捐赠衣物" (donating clothes).
_OUTFLOW = re.compile(rf"(?:{SPENDING}|{OTHER_OUTFLOW})+|[出减]")
# Matches "兑换" (redeemed), "兑换大米" (redeemed rice); not "消费维权" (consumer rights).
_SPENDING = re.compile(rf"(?:{SPENDING})|(?:兑换|支取|换购).+|.+(?:兑换|支取|支出)")
# Matches "领取大米" (collected rice), "捐赠衣物" (donating clothes); not "敬老探访" (a visit).
_MAYBE_SPENDING = re.compile(rf"(?:{SPENDING}|捐赠|转[出赠给]|使用|领取|[兑换]).+|.+(?:消费|抵扣)")
# A word for work. Matches "兑换点值班" (on duty at the reward counter); not "兑换大米".
_SERVICE = re.compile(
    "值[班守]|活动|志愿|协助|维权|宣[传讲]|培训|指导|工作|引导|现场|整理|分发|搬运"
)
# The first match wins, so 撤销兑换 (cancelled redemption) is a refund and no correction.
_FIXED_TYPES = {
    EntryType.TOTAL: re.compile("过次页|结?转下[页月年期]|本[月年页](?:[合小累]计|结余)"),
    EntryType.OPENING: re.compile(
        "(?:期初|[年月]初|上[年月期]度?|往年|历史|以往|原有|初始|承[前上]页?|接上页|结转)"
        "(?:结转|转入|结余|余额|结存|累计)*|opening(?:balance)?"
    ),
    EntryType.REFUND: re.compile(
        "退[回还单货].*|.*退[回还单货]|(?:取消|撤销)(?:兑换|支取).*|兑换(?:取消|撤销)|refund"
    ),
    EntryType.CORRECTION: re.compile(
        ".*(?:冲[正销减红]|红冲|更正|撤销|作废|误[记录登]|多记|录错).*"
    ),
    EntryType.RECEIVED: re.compile(
        f"(?:{RECEIVING})+|.+(?:转入|获赠|奖励)|(?:开户|注册|新人|生日|系统)赠送"
    ),
    EntryType.UNKNOWN: re.compile("调[整增减账]|其[他它]|转账"),
}
_MAX_ASKED = 12
_ANSWERS = {
    EntryType.UNKNOWN: (
        "不清楚：不导入这些行，也不结转此人的余额",
        "Unknown: leave out these rows and the person's balance",
    ),
    EntryType.SERVED: ("服务，计入时长", "Service: it counts as hours"),
    EntryType.SPENT: ("支出，只减少余额", "Spending: it only lowers the balance"),
    EntryType.RECEIVED: ("其他收入，只增加余额", "Other income: it only raises the balance"),
}


class Passbook:
    """The lines of a table in which one column of amounts may hold deposits and spending alike."""

    def __init__(self, layout: Layout, amount: Heading) -> None:
        self._layout = layout
        self._amounts = _numbers(layout, amount)
        self.type_column = _find_type_column(layout)
        described = [
            *layout.headings_of("title"),
            *(item for item in layout.headings_of("") if DESCRIPTION.search(item.label)),
        ]
        remarks = [item for item in layout.headings_of("") if _REMARK.search(item.label)]
        # A line's words come from its type, else its description, else (least trusted) its remark.
        self._is_remark = not (self.type_column or described)
        columns = [self.type_column] if self.type_column else described or remarks
        self._texts = _filled_down(layout, columns[0]) if columns else [""] * len(layout.data)
        self._remarks = _filled_down(layout, remarks[0]) if remarks else self._texts
        self._names_deposits = any(map(_DEPOSIT.fullmatch, set(self._texts)))
        # The column holds types and no free descriptions, so an unfamiliar word in it is
        # questioned.
        self._lists_only_types = self._names_deposits and not any(
            item in described for item in columns[:1]
        )
        self._is_signed = any(amount < 0 for amount in self._amounts if amount)
        is_titled = any(map(BANK_CAPTION.search, [layout.sheet_name, *layout.titles]))
        # Under 服务时长 (hours served), 积分兑换 (redeeming points) may be the name of an activity.
        self._may_be_service = bool(re.search("服务|志愿", amount.label)) and not (
            is_titled or self._is_signed or (self.type_column and self._names_deposits)
        )

    @property
    def names_deposits(self) -> bool:
        """Whether a column of types says 存入. 服务 alone may be a kind of activity."""
        texts = set(self._texts) if self.type_column else set()
        return any(_DEPOSIT.fullmatch(text) and not text.endswith("服务") for text in texts)

    @property
    def names_spending(self) -> bool:
        """Whether its words show it to be a passbook. A negative number alone may be a mistake."""
        lines = zip(self._amounts, self._texts, self._remarks, strict=True)
        return any(
            (_is_spending(text) and not self._is_remark) or (amount < 0 and _is_spending(remark))
            for amount, text, remark in lines
            if amount
        )

    def directions(self, balance: Heading) -> dict[int, int]:
        """Return 1 or -1 by row index, where a person's balance moves by the row's amount."""
        balances = _numbers(self._layout, balance)
        by_person: dict[str, list[int]] = {}
        for index, person in enumerate(people_in_rows(self._layout)):
            by_person.setdefault(person, []).append(index)
        steps = [step for indexes in by_person.values() for step in pairwise(indexes)]
        oldest_first = self._follow(steps, balances)
        newest_first = self._follow([(later, earlier) for earlier, later in steps], balances)
        return max(oldest_first, newest_first, key=self._count_support)

    def _follow(
        self, steps: Sequence[tuple[int, int]], balances: Sequence[float | None]
    ) -> dict[int, int]:
        directions = {}
        for earlier, later in steps:
            before = balances[earlier]
            after = balances[later]
            amount = self._amounts[later]
            if before is None or after is None or not amount:
                continue
            if abs(abs(after - before) - abs(amount)) < 0.01:
                directions[later] = 1 if after > before else -1
        return directions

    def _count_support(self, directions: dict[int, int]) -> tuple[int, int]:
        """Rank an order of rows by the lines that it explains, then by those whose words agree."""
        expected = (-1 if _is_spending(self._texts[index]) else 1 for index in directions)
        return len(directions), sum(map(int.__eq__, expected, directions.values()))

    def read_types(
        self, balance: Heading | None, *, has_spent_column: bool, asks: bool = True
    ) -> dict[int, EntryType]:
        """Return the type of each row that is no service, by number. Ask about unclear words."""
        directions = self.directions(balance) if balance and not has_spent_column else {}
        types: dict[int, EntryType] = {}
        unclear: dict[str, None] = {}
        for index, line in enumerate(self._layout.data):
            text = self._texts[index]
            entry_type = self._read_type(index, directions.get(index, 0), has_spent_column)
            if entry_type is EntryType.UNKNOWN and self._amounts[index]:
                if (chosen := self._layout.answers.get(_key(text))) in _ANSWERS:
                    entry_type = EntryType(chosen)
                else:
                    unclear[text] = None
            if entry_type is not EntryType.SERVED:
                types[line.number] = entry_type
        if asks:
            for text in [*unclear][:_MAX_ASKED]:
                self._ask(text)
        return types

    def _read_type(self, index: int, direction: int, has_spent_column: bool) -> EntryType:
        """Classify one line. ``direction`` is 1 or -1 if the balance rose or fell by it, else 0."""
        text = self._texts[index]
        amount = self._amounts[index]
        named = next((key for key, words in _FIXED_TYPES.items() if words.fullmatch(text)), None)
        if named in (EntryType.TOTAL, EntryType.OPENING):
            return named
        if not amount:
            # SERVED is only the default here: the line has no hours. Spending without an amount is
            # UNKNOWN, because the balance cannot be computed without it.
            lacks_amount = amount is None and _is_spending(text) and not has_spent_column
            return EntryType.UNKNOWN if lacks_amount and not self._is_remark else EntryType.SERVED
        if amount < 0 or (direction < 0 and not _DEPOSIT.fullmatch(text)):
            return _classify_decrease(text, named, has_spent_column=has_spent_column)
        if named in (EntryType.REFUND, EntryType.RECEIVED):
            return named
        # A positive amount is income if spending has its own column or is written with a minus.
        is_inflow = has_spent_column or direction > 0 or self._is_signed
        if named:  # a correction or an adjustment, which could go either way
            return EntryType.RECEIVED if is_inflow else EntryType.UNKNOWN
        if _is_outflow(text) and not has_spent_column:
            is_sure = direction == 0 and self._is_surely_spending(text)
            return EntryType.SPENT if is_sure else EntryType.UNKNOWN
        if is_inflow or self._reads_as_service(text):
            return EntryType.SERVED
        return EntryType.UNKNOWN

    def _is_surely_spending(self, text: str) -> bool:
        """Check whether a word for an outflow can be trusted without a sign or a balance."""
        if self._is_remark or self._may_be_service:
            return False
        return _is_spending(text) or self._names_deposits

    def _reads_as_service(self, text: str) -> bool:
        """Check for words of service, or for a description that does not hint at spending."""
        if _DEPOSIT.fullmatch(text) or _SERVICE.search(text):
            return True
        is_unfamiliar_type = self._lists_only_types and "服务" not in text
        return not (is_unfamiliar_type or _MAYBE_SPENDING.fullmatch(text))

    def _ask(self, text: str) -> None:
        zh = f"写着“{text[:30]}”的行" if text else "没有写类型的行"
        en = f"the rows marked “{text[:30]}”" if text else "the rows without a type"
        labels = {entry_type.value: words for entry_type, words in _ANSWERS.items()}
        question = ask_to_choose(_key(text), f"{zh}是存入还是支出？", f"What are {en}?", labels)
        self._layout.ask(question)


def _classify_decrease(text: str, named: EntryType | None, *, has_spent_column: bool) -> EntryType:
    """Tell whether a line that lowers the balance is spending, or cancels earlier service.

    >>> _classify_decrease("兑换大米", None, has_spent_column=False).name  # redeemed rice
    'SPENT'
    >>> _classify_decrease("存入", None, has_spent_column=False).name  # a negative deposit
    'CORRECTION'
    """
    if named is EntryType.CORRECTION or _DEPOSIT.fullmatch(text):
        return EntryType.CORRECTION
    if has_spent_column and not (_is_outflow(text) or named):
        return EntryType.CORRECTION  # spending would stand in its own column
    return EntryType.SPENT


def _is_outflow(text: str) -> bool:
    return _is_spending(text) or bool(_OUTFLOW.fullmatch(text))


def _key(text: str) -> str:
    return f"entry type {text[:100]}"


def _is_spending(text: str) -> bool:
    """Check for 兑换 (redeemed) or 兑换大米 (redeemed rice). Work at the counter is service."""
    return bool(_SPENDING.fullmatch(text)) and not _SERVICE.search(text)


def _clean(text: str) -> str:
    return _FILLER.sub("", normalise_code(text).casefold())


def _is_type(text: str) -> bool:
    words = (_DEPOSIT, _OUTFLOW, *_FIXED_TYPES.values())
    return any(pattern.fullmatch(_clean(text)) for pattern in words)


def _find_type_column(layout: Layout) -> Heading | None:
    """Find a column of 存入 and 支取, or one that is called 类型 and names some spending."""
    if chosen := layout.headings_of("entry_type"):
        return chosen[0]
    free = [item for item in layout.headings_of("", "title") if not _STATUS.search(item.label)]
    free = [item for item in free if not _REMARK.search(item.label) or all(layout.texts(item))]
    for heading in (item for item in free if holds(layout, item, _is_type)):
        if any(map(_DEPOSIT.fullmatch, map(_clean, set(layout.texts(heading))))):
            return heading
    for heading in (item for item in free if _TYPE_HEADING.search(item.label)):
        if any(map(_is_spending, map(_clean, set(layout.texts(heading))))):
            return heading
    return None


def _filled_down(layout: Layout, heading: Heading) -> list[str]:
    """Return a column's texts, with the one from above for a ditto mark or a merged cell."""
    merged = {n + 1 for merge in layout.merges_in(heading) for n in range(merge.top, merge.bottom)}
    texts = layout.texts(heading)
    cleaned = {text: _clean(text) for text in set(texts)}
    filled = [""]
    for line, text in zip(layout.data, texts, strict=True):
        is_above = text in ("同上", "〃") or (line.number in merged and not text)
        filled.append(filled[-1] if is_above else cleaned[text])
    return filled[1:]


def _numbers(layout: Layout, heading: Heading) -> list[float | None]:
    """Return each row's signed amount, reading bare numbers as hours. None if it has none."""
    figures = (parse_figure(text).minutes for text in layout.texts(heading))
    return [None if minutes is None else minutes / 60 for minutes in figures]
