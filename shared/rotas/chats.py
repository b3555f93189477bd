"""Find the lines that name a message's sender and time in a chat that was copied from WeChat.

Such a line, a stamp, must not put its sender on duty::

    王芳 19:42
    14号我请假

Here 王芳 is the sender, and so the 我 (I) who takes leave on the 14th. Stamps count only if at
least one cannot be a shift's time, for example because its minutes are no multiple of five.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from shared.parsing.clock_times import DAY_PART
from shared.parsing.date_forms import NUMERIC_DAY
from shared.people.names import is_form_of_address
from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row, build_cell
from shared.rotas.names import KnownNames
from shared.rotas.tokens import AXIS_KINDS, select

_DAY = (
    r"(?:\d{2,4}[-/.年])?\d\d?[-/.月]\d\d?日?,?|[今昨前]天|(?:星期|周)[一二三四五六日天]|yesterday"
)
_STAMP = (
    rf"(?P<stamp>(?:(?:{_DAY}) *){{0,2}}(?:{DAY_PART} ?)?"
    r"\d\d?:(?P<minute>\d\d)(?P<seconds>:\d\d)?(?: ?[ap]m)?)"
)
_SENDER_FIRST = re.compile(rf"(?P<sender>.{{1,40}}?):?[ (\[]+{_STAMP}[)\]]?:?")
_TIME_FIRST = re.compile(
    rf"(?P<bracket>\[)?{_STAMP}\]? *(?P<sender>[^:]{{0,40}})(?::(?P<text>.*))?"
)
# WeChat's own lines: a date between dashes, "recalled a message", "patted", "joined the chat".
_NOTICE = re.compile(
    rf"[-—]{{3,}} *{NUMERIC_DAY} *[-—]{{3,}}|.*(?:撤回了一条消息|拍了拍.*|加入了群聊)"
)
_RULE = re.compile(r"(?:- ?){5,}")
_SELF = re.compile("我(?![们镇村])")  # "I", but not "we", "our town" or "our village"
# A nickname has no day or shift, no heading such as 值班人员, and no word for leave or a change.
_NO_SENDER = AXIS_KINDS + kinds.HEADING + kinds.REMARK_KINDS


class _Stamp(NamedTuple):
    """A line that may be a sender's. 王芳 8:30 may be a turn too, unlike 王芳 19:42."""

    sender: str
    is_certain: bool
    text: str = ""  # a message on the same line


def separate_senders(rows: Sequence[Row], names: KnownNames) -> list[Row]:
    """Replace each sender's line with an empty row that has ``sender``. Drop quotes and notices."""
    texts = [row.distinct[0].text if len(row.distinct) == 1 else "" for row in rows]
    stamps = [_read_stamp(text, names) for text in texts]
    for at in _find_listed(stamps):
        stamps[at] = None
    if not any(stamp and stamp.is_certain for stamp in stamps):
        stamps = [None] * len(rows)
    result_rows: list[Row] = []
    for at, (row, stamp) in enumerate(zip(rows, stamps, strict=True)):
        # WeChat copies a quoted message as 「…」 above a line of dashes.
        is_quoted = texts[at].startswith("「") and _RULE.fullmatch("".join(texts[at + 1 : at + 2]))
        if stamp:
            result_rows += _start_message(row, stamp, names) if stamp.sender else ()
        elif texts[at] and _is_lone_sender(rows, at, stamps):
            result_rows += _start_message(row, _Stamp(texts[at], is_certain=True), names)
        elif not (is_quoted or _NOTICE.fullmatch(texts[at])):
            result_rows.append(row)
    return result_rows


def _read_stamp(text: str, names: KnownNames) -> _Stamp | None:
    match = _TIME_FIRST.fullmatch(text)
    if match and match["sender"] and not (match["bracket"] or match["seconds"]):
        match = None  # 11月2日 8:35 王芳
    match = match or _SENDER_FIRST.fullmatch(text)
    if not match or build_cell("", match["sender"], names).has(_NO_SENDER):
        return None
    is_certain = bool(int(match["minute"]) % 5 or re.search("[今昨前]天", match["stamp"]))
    if match.re is _SENDER_FIRST:
        is_certain |= bool(re.match(r"20\d\d", match["stamp"]))
    elif not (is_certain or match["seconds"] or re.match(r"20\d\d", match["stamp"])):
        return None  # the heading 11月2日 8:30
    return _Stamp(match["sender"], is_certain, match.groupdict().get("text") or "")


def _find_listed(stamps: Sequence[_Stamp | None]) -> list[int]:
    """Return the lines of a list of names and times. A sender's line has a message under it."""
    is_bare = [bool(stamp and stamp.sender and not stamp.text) for stamp in stamps]
    return [
        at
        for at, bare in enumerate(is_bare)
        if bare and (at + 1 == len(stamps) or is_bare[at + 1] or (at and is_bare[at - 1]))
    ]


def _is_lone_sender(rows: Sequence[Row], at: int, stamps: Sequence[_Stamp | None]) -> bool:
    """Check for a line after a blank one: a name above a time, or 王芳: above her words."""
    cell = rows[at].distinct[0]
    is_apart = at == 0 or rows[at].number > rows[at - 1].number + 1
    if not is_apart or at + 1 == len(rows) or cell.has(_NO_SENDER + kinds.LEADER):
        return False
    if (below := stamps[at + 1]) and not below.sender:
        return not cell.is_title
    is_named = cell.text.endswith(":") and cell.has(kinds.NAME) and len(cell.tokens) < 6
    return is_named and rows[at + 1].has(kinds.WORD + kinds.NAME + kinds.REMARK_KINDS)


def _start_message(row: Row, stamp: _Stamp, names: KnownNames) -> Iterator[Row]:
    where = row.distinct[0].where
    known = [piece for piece, is_name in names.split(stamp.sender) if is_name]
    people = select(build_cell(where, stamp.sender, names).tokens, kinds.NAME)
    if len(known) == 1 and not any(person.text.startswith(known[0]) for person in people):
        sender = known[0]  # 桥头王芳, but not 王芳华
    else:
        sender = people[-1].text if people else re.sub(r"[\d:]", "", stamp.sender).strip()
    # 王芳妈妈 (王芳's mother) is not 王芳, so a relative keeps the whole nickname.
    if re.search(f"{re.escape(sender)}的?(?:妈|爸|老公|丈夫|家|女儿|儿子)", stamp.sender):
        sender = re.sub(r"[\d:]", "", stamp.sender).strip()
    yield Row(row.number, {0: build_cell(where, "", names)}, is_line=True, sender=sender)
    if stamp.text:
        yield Row(row.number, {0: build_cell(where, stamp.text, names)}, is_line=True)


def speaks_of_herself(line: Cell) -> bool:
    return bool(_SELF.search(line.text))


def drop_addressee(line: Cell) -> None:
    """Delete from the line's tokens a leading name that only addresses someone.

    It goes from 杨主席，我明天请假 (Chair Yang, I am off tomorrow), and stays in 王芳，你替我
    (王芳, you stand in for me).
    """
    match = re.match("N[ ,:]+(?=[^N ,:])", line.shape)
    if not match or line.tokens[1].text in "、/" or "你" in line.text:
        return
    first = line.tokens[0]
    is_title = not first.is_known and is_form_of_address(first.text) and line.tokens[1].text == ","
    if speaks_of_herself(line) or (is_title and line.has(kinds.REMARK_KINDS)):
        del line.tokens[: match.end()]
