"""Read the marks in a rota's cells, such as √ and ○, with the help of the sheet's legend.

>>> legend = Legend(["注：√出勤 ○请假"])  # "Note: √ present, ○ on leave"
>>> legend.read("○").kind
'off'
>>> Legend([]).read("○").kind
'unknown'
"""

import re
from collections.abc import Iterable, Iterator
from typing import Literal, NamedTuple

from shared.parsing.marks import CIRCLES, CROSSES, TICKS, read_attendance, unify_mark
from shared.rotas import tokens as kinds
from shared.rotas.dates import SHORT_SHIFTS
from shared.rotas.names import KnownNames
from shared.rotas.slots import build_slots
from shared.rotas.tokens import Token, normalise, select, tokenise

_SYMBOL = f"[{TICKS}{CROSSES}{CIRCLES}◎⊙△▲▽▼☆★□■◇◆※#*]"
# The word or sign for "means".
_SAYS = r"(?:[=:—→]+|-(?!\d)|表示|代表|即|为|是|指)"
# A mark of one or two characters and its meaning, up to the next entry: "a=上午 b=下午".
_EXPLAINED = re.compile(
    rf"(?:^|(?<=[\s,;:。、(]))([^\s,;:。、(=]{{1,2}}?) ?{_SAYS} ?(.+?)"
    rf"(?=$|[,;。]|[\s、][^\s\d,;:、]{{1,2}} ?{_SAYS}|[\s、]\d ?=)"
)
_NEXT_ENTRY = re.compile(rf"[,;。、]|(?<=\S)\s+(?=[^\s\d]{{1,2}} ?{_SAYS})")
# The label before a legend: "注:", "图例:".
_LEAD = re.compile(r"^\W*(?:备? ?注|说 ?明|图例|符号(?:说明)?|标记|notes?|key) ?:")
# A year in Chinese numerals, whose zero is no mark: 二○二六.
_YEAR = re.compile("二[〇○◯零][〇○◯零一二三四五六七八九]{2}")
_OFF = re.compile(r"[假休缺旷停未不没无]|\b(?:off|leave|absent)\b")
# Neither plainly on duty nor off: 迟到 (late), 半天 (half a day), 机动 (on standby).
_PARTLY = re.compile("迟到|早退|半|[替代换调]班|备|机动|待|加班")
_ON = re.compile(
    r"出勤|值[班勤守]|[到在上]岗|参加|上班|[已签]到|到场|正常|服务|排班|\b(?:on|present)\b"
)
# The words of a legend that join a mark to its meaning.
_JOINERS = re.compile(f"{_SAYS}|[打画划记用填]|标[记注]|其中|当[天日]|空[白格]|请假|休息")
_SHORT_SHIFTS = SHORT_SHIFTS | {"早": "早", "中": "中", "午": "中午", "晚": "晚", "夜": "夜"}
# Words that only a rota uses as marks.
_USUAL_ON = re.compile(f"[值班]|志愿者|volunteer|{_ON.pattern}")
_USUAL_OFF = ("无", "0")
_BLANK = re.compile(r"[-—–/\\.·_\s]*")
_NOBODY = KnownNames(())


class Meaning(NamedTuple):
    """A mark's meaning. ``words`` are the legend's, if it has any for the mark."""

    kind: Literal["on", "off", "blank", "unknown"]
    shifts: tuple[str, ...] = ()
    words: str = ""


class Legend:
    """The meanings that a sheet's titles and notes give its marks. A note goes first."""

    def __init__(self, texts: Iterable[str]) -> None:
        self._words: dict[str, str] = {}
        self._meanings: dict[str, Meaning] = {}
        for text in sorted(map(normalise, texts), key=lambda text: not _LEAD.match(text)):
            for line in _YEAR.sub("", text).split("\n"):
                plain = re.sub("[“”\"'‘’「」]", "", _LEAD.sub("", line)).strip()
                for mark, words in (*_explain_symbols(plain), *_EXPLAINED.findall(plain)):
                    if words := words.strip(" )"):
                        self._words.setdefault(unify_mark(mark), words[:30])

    def explain(self, mark: str) -> Meaning | None:
        """Return the meaning that the legend gives.

        The order matters: 请假半天 (half a day's leave) is "unknown" rather than "off", and 未到岗
        (did not attend) is "off" although it contains 到岗. None means that it lacks the mark.
        """
        plain = unify_mark(mark)
        words = self._words.get(plain) or self._words.get(f"{plain}班")
        if words is None:
            return None
        if _PARTLY.search(words):
            return Meaning("unknown", words=words)
        if _OFF.search(words):
            return Meaning("unknown" if _runs_on(words) else "off", words=words)
        shifts = _read_shifts(words)
        return Meaning("on" if shifts or _ON.search(words) else "unknown", shifts, words)

    def list_unread(self, text: str) -> list[Token]:
        """Return the tokens of a legend's text that are no mark, no meaning and join neither."""
        for pattern in (_LEAD, _ON, _JOINERS, _PARTLY, _OFF):
            text = pattern.sub(",", text)
        return [token for token in tokenise(text, _NOBODY) if token.text not in self._words]

    def read(self, mark: str) -> Meaning:
        """Return the legend's meaning, or else the one that every office gives the mark.

        ○ and 1 have none: they mean a turn in one office, and leave or an hour in another.
        """
        if mark not in self._meanings:
            self._meanings[mark] = self.explain(mark) or self._read_usual(mark)
        return self._meanings[mark]

    def _read_usual(self, mark: str) -> Meaning:
        text = unify_mark(mark)
        if _BLANK.fullmatch(text):
            return Meaning("blank")
        is_present = read_attendance(text).certain
        if is_present is False or text in _USUAL_OFF:
            return Meaning("off")
        if is_present or _USUAL_ON.fullmatch(text):
            return Meaning("on")
        # Abbreviated shifts: 上/下 and 上下午 both mean morning and afternoon.
        signs = re.sub(r"[+/、,]|午$(?<=上下午)", "", text)
        if all(sign in _SHORT_SHIFTS for sign in signs) and signs not in ("上午", "下午", "中午"):
            return Meaning("on", tuple(_SHORT_SHIFTS[sign] for sign in signs))
        tokens = tokenise(mark, _NOBODY)
        # Nothing but shifts (the kind "S") and punctuation, as in 上午(8:30-11:30).
        if select(tokens, kinds.SHIFT) and all(token.kind in "S ,()" for token in tokens):
            return Meaning("on", build_slots(tokens)[0].shifts)
        return Meaning("unknown")


def _read_shifts(words: str) -> tuple[str, ...]:
    return build_slots(select(tokenise(words, _NOBODY), kinds.SHIFT))[0].shifts


def _runs_on(words: str) -> bool:
    """Check for duty beside leave, as in 全天 假 请假, which may be two entries of the legend."""
    parts = re.split(r"[\s=]+", words)
    is_on = any(_ON.search(part) or _read_shifts(part) for part in parts if not _OFF.search(part))
    return is_on or ("=" in words and bool(_read_shifts(words)))


def _explain_symbols(text: str) -> Iterator[tuple[str, str]]:
    """Read √出勤 ○请假, and 出勤打√，请假打○."""
    # Texts and symbols alternate. If a symbol comes last, each meaning precedes its symbol.
    pieces = re.split(f"({_SYMBOL})", text)
    before = [re.split("[,;。、]", piece)[-1].strip() for piece in pieces[:-1:2]]
    after = [_NEXT_ENTRY.split(piece)[0].strip() for piece in pieces[2::2]]
    ends_with_symbol = bool(after) and not re.search(
        r"\w", re.sub("表示|标[记注]|号", "", after[-1])
    )
    for mark, words in zip(pieces[1::2], before if ends_with_symbol else after, strict=True):
        yield mark, re.sub(rf"^{_SAYS} ?|(?:的?请?[打画划记用填为]|[:=])$", "", words)
