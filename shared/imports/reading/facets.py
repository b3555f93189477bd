"""Ask which values of an unused column count, since any of them may contradict its row."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from shared.imports.choices import KEEP, SKIP, Choices, digest
from shared.imports.columns import has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers
from shared.imports.questions import Question, Tick, ask_with_ticks
from shared.imports.reading.other_people import CONTACTS
from shared.imports.rows import Row
from shared.people.names import is_form_of_address, is_full_name
from shared.refusal import Invalid

_MAX_VALUES, _MAX_FILTER_VALUES, _MAX_UNREPEATED, _MAX_QUOTED = 12, 100, 5, 200
_MAX_TERM = 4
_CODES = frozenset("0123")
_NUMBER = "(number)"
_NUMERIC = re.compile(r"(?:[¥￥]|[上中下]午|[早晚]上)?\d[\d\s.,:：/*xX~年月日元岁分%-]+")
_DETAIL = re.compile(
    "出生|生日|年龄|入[党团]|参加工作|电话|手机|身份证|短号|下次|birth|phone", re.I
)
_BACKGROUND = re.compile(
    "(?:昵称|面貌|民族|籍贯|学历|文化(?:程度|水平)?|职业|特长|空闲时间|领用|[原曾]任?职务"
    "|性别|[党团]员|(?:务工|工作|出生)地)$"
)
_WEEKDAY = re.compile("(?:周|星期|礼拜)?[一二三四五六日天末]")
_SIZE, _AMOUNT = re.compile(r"(?:\d?X*[SL]|M|均)[码号]?|", re.I), re.compile(r"\d{0,3}(?:\.\d+)?")
_WITNESS = re.compile(f"{CONTACTS.pattern}|(?:验收|证明|记录|经办|填表)人")
_YES_OR_NO = re.compile("[是能可与]否|愿意|意[愿向]|吗")
_LABELS = {"": ("未填写", "(blank)"), _NUMBER: ("填有数字或日期", "(a number or date)")}
# These words never decide what is asked. They hold a row back where nobody is there to ask.
_VOID = re.compile(r"[已被]?(?:驳回|作废|落选)|未当选|不予认定|审[核批].*|rejected|void", re.I)
_NEGATIVE = re.compile(
    r"(?:审[核批])?(?:[已被]?(?:驳回|拒绝|退回|作废|取消|撤销|无效|落选|缺席|缺勤)"
    r"|[未不](?:通过|当选|参加|到场?|予认定)|待审[核批]?)|rejected|declined|cancell?ed|void|absent",
    re.I,
)
# These only start unticked. Someone who has left keeps the hours that she served.
_ABSENT = re.compile(
    r"(?:因.)?已?(?:请?[请病事]假|[未没](?:来|到|出[勤席]|参[加与])|旷|重复|不[算计])"
)
_GONE = re.compile(
    r"(?:本人|[\d.年月日]+)?已?(?:退[出队]|离[队任职世]|去世|[病已]故|死亡|[迁搬][出走离]|调[离走]|辞[职去]|卸任|注销)"
)
_CALLED_OFF = re.compile("(?<![未不没])(?:取消|停办|[延改]期|未开展|未举[办行])了?$")
_COUNT_OR_THING = re.compile(
    r"人口|[名场]次|排名|(?:数|地点|[路卡]口|路段|点位|岗位|[物奖礼]品|物资|尺码)(?: \(\d+\))?$"
)
_RELATIVE = re.compile("[父母夫]|配偶|子女|原因")
_REMARK = re.compile("备注|说明|状态|情况|结果|意见|审|status|note|remark", re.I)
_ABOUT_ROW = re.compile(
    r".*(?:[审复][核批]|认定|选举).*|备注|说明|status|state|result|approval|attendance"
    r"|(?:是否|当前|考勤|出[勤席]|签到|到场|参[加与]|报名|记录|时长|活动|服务|处理|状态|结果|情况)+",
    re.I,
)
_VERDICT = re.compile(
    r"(?:审[核批])?(?:是否)?(?:审[核批])?(?:当选|通过|有效|参加|出席|到场|approved|elected)", re.I
)


class RowContradicted(Invalid):
    zh = "“{name}”列表明此行可能不应导入，请确认。"
    en = "Column “{name}” suggests that this row does not count. Confirm whether it does."


def keep_counted(rows: Iterable[Row], layout: Layout) -> Iterator[Row]:
    """Leave out the rows with a value that does not count, and record why."""
    filters = {name: part for name, part in layout.choices.counted.items() if SKIP in part.values()}
    if not filters:
        yield from rows
        return
    for row in rows:
        values = ((name, _value_of(row.cells[name])) for name in filters if name in row.cells)
        if name := next((n for n, value in values if _choice(filters[n], value) == SKIP), ""):
            label = mask_ids(name)
            layout.skipped[row.number] = f"按“{label}”列不导入", f"left out by column “{label}”"
            layout.uncounted.append((name, _value_of(row.cells[name]), row.cells))
        else:
            yield row


def list_facets(
    tables: Sequence[tuple[Layout, Sequence[Row]]], *, has_amounts: bool
) -> Iterator[Question]:
    """Ask about each unused column that has few values or remarks, in one question."""
    ticks: dict[str, list[Tick]] = {}
    voids: dict[str, set[str]] = {}
    undecided = {n for item, _ in tables for t in item.offers if t.is_open for n in t.on.headings}
    labels = {h.name: h.label for item, _ in tables for h in item.headings}
    dominance: dict[str, float] = {}
    for name, rows in _unused_columns(tables).items():
        chosen, counts = tables[0][0].choices.counted.get(name, {}), _count_values(name, rows)
        new = [value for value in counts if not _choice(chosen, value)]
        void = {value for value in new if _is_void(name, value)}
        unticked = void | {value for value in new if _is_absent(name, value)}
        unticked.update(() if has_amounts or _RELATIVE.search(name) else filter(_GONE.match, new))
        if has_amounts and _ABOUT_ROW.fullmatch(name):
            unticked.update(filter(_CALLED_OFF.search, new))
        if f"remarks in {name}" in tables[0][0].answers:
            new = [value for value in new if value in unticked]
        remarks = _find_remarks(name, counts).intersection(new) - unticked
        is_filter = unticked or remarks or SKIP in chosen.values()
        own = [(item, h) for item, _ in tables for h in item.headings if h.name == name]
        left_out = (cells[name] for item, _ in own for _, _, cells in item.uncounted)
        whole = counts if chosen else counts + Counter(map(_value_of, left_out))
        is_few = not all(is_settled_name(*pair) or _is_declined(*pair) for pair in own) and all(
            _has_few_values(part, is_answered=bool(chosen))
            and not (_is_detail(name, part) or _is_background(labels[name], part))
            for part in (counts, whole)  # so that leaving rows out raises no new question
        )
        remarks |= _rare_answers(labels[name], counts, unticked) & set(new if is_few else ())
        if new and (is_filter or (is_few and name not in undecided)):
            new.sort(key=lambda value: value not in unticked)
            new, rest = new[:_MAX_FILTER_VALUES], new[_MAX_FILTER_VALUES:]
            if len(counts) > _MAX_FILTER_VALUES:
                counts = Counter({value: counts[value] for value in new})
            unticked |= {value for value in counts if _choice(chosen, value) == SKIP}
            ticks[name] = _list_ticks(name, counts, unticked, new if chosen else [], remarks)
            ticks[name] += [_tick_rest(name, rest)] if rest else []
            voids[name], dominance[name] = void, max(counts.values()) / len(rows)
    if ticks:
        question = _ask({name: ticks[name] for name in sorted(ticks, key=lambda n: -dominance[n])})
        for name, void in voids.items():
            error = RowContradicted(name=name).asking(question)
            for row in (row for _, read in tables if void for row in read):
                if row.cells.get(name) in void:
                    row.doubt(error, (name,))
        yield question


def is_settled_name(layout: Layout, heading: Heading) -> bool:
    """Check for a column of names that has a proposal of its own, such as substitutes."""
    texts = filter(has_text, map(heading.text_in, layout.data))
    return heading.name in layout.covered and all(map(is_full_name, texts))


def _is_declined(layout: Layout, heading: Heading) -> bool:
    """Check for amounts that the user has chosen not to use."""
    texts = set(layout.texts(heading) if layout.is_chosen(heading) else ())
    return bool(texts - _CODES - {""}) and all(map(_AMOUNT.fullmatch, texts))


def _count_values(name: str, rows: Sequence[Row]) -> Counter[str]:
    """Count a column's values, unless they are many and cannot be remarks."""
    texts, counts = Counter(row.cells[name] for row in rows), Counter[str]()
    is_prose = _REMARK.search(name) or 2 * max(texts.values(), default=0) >= len(rows)
    for text, count in texts.items():
        counts[_value_of(text)] += count
        if len(counts) > _MAX_FILTER_VALUES and not is_prose:
            return Counter()
    return counts


def _unused_columns(tables: Sequence[tuple[Layout, Sequence[Row]]]) -> dict[str, list[Row]]:
    columns: dict[str, list[Row]] = defaultdict(list)
    for layout, rows in tables:
        offered = {name for tick in layout.offers if tick.is_on for name in tick.on.headings}
        offered |= layout.disputed
        for heading in (item for item in layout.headings_of("") if item.name not in offered):
            if mask_ids(heading.name) == heading.name and not is_serial_heading(heading.name):
                columns[heading.name] += (row for row in rows if not row.share.position)
    return columns


def label_value(value: str) -> tuple[str, str]:
    quoted = mask_numbers(value)[:_MAX_QUOTED]
    return _LABELS.get(value, (quoted, quoted))


def _value_of(text: str) -> str:
    """Treat all numbers and dates as one value, except single digits, which may be codes."""
    return _NUMBER if _NUMERIC.fullmatch(text) else mask_ids(text) if has_text(text) else ""


def _choice(chosen: Mapping[str, str], value: str) -> str | None:
    return chosen.get(value) or chosen.get(digest(value)) if chosen else None


def _is_void(name: str, value: str) -> bool:
    """Check for a denial of the row itself: 未参加 under 出勤, but not under 医保."""
    if _NEGATIVE.fullmatch(value):
        return bool(
            _VOID.fullmatch(value) or _ABOUT_ROW.fullmatch(name) or _VERDICT.fullmatch(name)
        )
    return value.casefold() in ("否", "×", "no") and bool(_VERDICT.fullmatch(name))


def _is_absent(name: str, value: str) -> bool:
    is_about_row = _ABOUT_ROW.fullmatch(name) or _VERDICT.fullmatch(name)
    return bool(_ABSENT.match(value) and (is_about_row or "参" not in value))


def _find_remarks(name: str, counts: Counter[str]) -> set[str]:
    """Return the words that set some rows apart, and that only a person can understand."""
    total, phrases = counts.total(), {v for v in counts if len(v) > _MAX_TERM} - {_NUMBER}
    rare = {value for value, count in counts.items() if count == 1 < total or 4 * count <= total}
    if _REMARK.search(name):
        return (set(counts) if "" in counts else rare | phrases) - {"", "无"}
    is_sparse = 2 * max(counts.values(), default=0) >= total and not _is_detail(name, counts)
    if len(counts) > _MAX_VALUES:  # too many to be asked about as categories
        phrases |= {v for v in counts if not (v in _LABELS or v.isdecimal() or is_full_name(v))}
    return rare & phrases if is_sparse else set()


def _rare_answers(label: str, counts: Counter[str], unticked: set[str]) -> set[str]:
    """Return the answers to a yes-or-no question that have no majority."""
    values = counts.keys() - unticked if _YES_OR_NO.search(label) or "否" in counts else set()
    total = sum(counts[value] for value in values)
    return {value for value in values if 2 * counts[value] <= total}


def _tick_rest(name: str, values: Sequence[str]) -> Tick:
    zh, en = (
        f"另外 {len(values)} 种内容，请在表格中查看",
        f"{len(values)} more: read them in the sheet",
    )
    off = Choices(counted={name: dict.fromkeys(values, SKIP)})
    return Tick(zh, en, Choices(answers={f"remarks in {name}": KEEP}), off, is_open=True)


def _is_detail(name: str, counts: Counter[str]) -> bool:
    """Check for names, addresses, sizes and the like, which say nothing against a row."""
    if counts.keys() <= {"", _NUMBER} and _DETAIL.search(name):
        return True  # unlike a date of leaving, it is only unknown where it is blank
    if _COUNT_OR_THING.search(name) and "0" not in counts:
        return True
    if "" in counts or _REMARK.search(name):
        return False
    is_unrepeated = counts.total() == len(counts)
    return (is_unrepeated and len(counts) > 2) or all(
        is_full_name(value) or is_form_of_address(value) or re.search(r"\d[号室]|..[村组]$", value)
        for value in counts
    )


def _is_background(label: str, counts: Counter[str]) -> bool:
    """Check for values that are few but are no statuses. Remarks among them are still asked."""
    return not _REMARK.search(label.rpartition("/")[2]) and bool(
        _BACKGROUND.search(label)
        or len(counts) >= max(_MAX_UNREPEATED, 0.8 * counts.total())
        or all(map(_WEEKDAY.fullmatch, counts))
        or all(map(_SIZE.fullmatch, counts))
        or (_WITNESS.search(label) and all(map(is_full_name, filter(None, counts))))
    )


def _has_few_values(counts: Counter[str], *, is_answered: bool) -> bool:
    is_numeric = all(value == _NUMBER or value.isdecimal() for value in counts)
    if is_numeric and not _CODES.issuperset(counts):
        return False
    limit = _MAX_VALUES if counts.total() > len(counts) else _MAX_UNREPEATED
    return (is_answered or len(counts) > 1) and len(counts) <= limit


def _list_ticks(
    name: str, counts: Counter[str], void: set[str], new: Sequence[str], remarks: set[str]
) -> list[Tick]:
    ticks = []
    for value, count in counts.most_common():
        zh, en = label_value(value)
        if value in new and value not in remarks:
            zh, en = f"新出现：{zh}", f"New: {en}"
        on, off = (Choices(counted={name: {value: choice}}) for choice in (KEEP, SKIP))
        zh, en = f"{zh}（{count} 行）", f"{en} ({count})"
        ticks.append(Tick(zh, en, on, off, value not in void, value in remarks))
    return ticks


def _ask(columns: Mapping[str, list[Tick]]) -> Question:
    ticks = [
        tick._replace(zh=f"{name}：{tick.zh}", en=f"{name}: {tick.en}")
        if len(columns) > 1
        else tick
        for name, own in columns.items()
        for tick in own
    ]
    name = " / ".join(columns)
    zh, en = f"按“{name}”列，哪些行要导入？", f"By “{name}”, which rows count?"
    return ask_with_ticks(f"counted in {name}", zh, en, ticks)
