"""Relate the names of one cell or line to the days, shifts, labels and remarks beside them.

"2日 上午:王芳(请假) 下午:李娟" gives two *mentions*: 王芳 is off on the morning of the 2nd, and
李娟 serves that afternoon. A *slot* holds days and shifts, and a *turn* is a name's entry in the
rota (records.py). To *doubt* a turn is to put the unclear words into its ``remark``.

``gaps[i]`` holds the tokens before name i, and the last gap those after the last name.
``brackets[i]`` holds the bracket directly after name i.

Patterns of Latin letters match the text's *shape*, which has a letter for each token (tokens.py):

    N name     O off (请假)          L leader's label   v place
    D date     R stands in (替)      G signer's label   p phone
    W weekday  A changed to (改为)   H heading          f filler
    S shift    C other change        w any other word

AXIS_KINDS are all tokens that say when, and REMARK_KINDS are O, R, A and C. ``a.over(b)`` fills in
what slot ``a`` lacks from ``b``, and only a range has ``last``. A stand-in's ``replaces`` lists the
names of which she replaces one; an empty tuple means anyone in her slot.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas.clauses import is_certain, split_shifts
from shared.rotas.records import Role, Slot, Turn, UnusedText
from shared.rotas.slots import build_slots
from shared.rotas.tokens import AXIS_KINDS, DAY_KINDS, NEGATION, Token, quote, select, shape_of
from shared.rotas.unused import UnusedFinder, describe

ROLES: dict[str, Role] = {kinds.LEADER: "leader", kinds.SIGNER: "signer"}
_LONGEST_LABEL = 8
# Shapes whose meaning is certain. The group "on" serves, and "off" does not.
# Each match uses up its names, so the patterns with two people must come first.
_SETTLED = tuple(
    re.compile(pattern)
    for pattern in (
        r"(?P<off>N) ?\(?O\)?[, ]*\(?f?(?P<on>N)R(?![ :]?N)",  # 王芳请假，李娟替
        r"(?P<on>N)(?:R| ?\(R ?)(?P<off>N)",  # 李娟替王芳
        r"(?P<off>N) ?\(f?(?P<on>N)R\)",  # 王芳（李娟替）
        r"(?P<off>N) ?\(R:(?P<on>N)\)",  # 王芳（替班：李娟）
        r"(?P<off>N) ?A ?(?P<on>N)",  # 王芳→李娟
        r"(?P<on>N) ?\(R\)",
        r"(?P<off>N) ?\((?:w,)?O(?:[, ]?O)*\)",  # 王芳（病假，未到）
        r"(?<!N,)(?P<off>N)(?:O| O(?! ?N))(?!:)",
        r"^[^NDW]*(?P<off>N) ?[DW](?:\(W\))? ?S? ?\(?O\)?,?$",  # 王芳11月5日请假
    )
)
_STAND_IN = re.compile(r"N ?R(?![ :]?N)|(?:A ?:?|R:) ?f?N")  # 由李娟代班, 改成李娟
VACANT = re.compile("[无缺空没不关停闭谁待暂休假]")
_BRACKET = re.compile(r" ?\([^()]*\)")


@dataclass(slots=True)
class Mention:
    """A name, with what its own cell or line says. ``turn`` lacks its place in the file."""

    turn: Turn
    is_known: bool
    slots: list[Slot] = field(default_factory=list)
    is_settled: bool = False  # a remark says for certain whether the person serves
    sentence: Sequence[Token] = ()
    remarks: str = ""  # on all the names of the sentence


def read_mentions(tokens: Sequence[Token]) -> list[Mention]:
    """Read a text. A sentence that begins with a date is read by itself."""
    stops = (match.start() for match in re.finditer(", ?D", shape_of(tokens)))
    starts = [0, *(at for at in stops if tokens[at].text in ";。"), len(tokens)]
    mentions = []
    for start, end in pairwise(starts):
        clauses = split_shifts(tokens[start:end])
        for clause in clauses:
            mentions += _read_sentence(clause) or (_list_unread(clause) if clauses[1:] else [])
    return mentions


def _list_unread(clause: Sequence[Token]) -> list[Mention]:
    """Keep a shift that has words in place of names, unless they say that nobody has it."""
    rest = clause[shape_of(clause).find(kinds.SHIFT) :]
    words = quote(select(rest, kinds.WORD))
    if not words or VACANT.search(words) or select(rest, kinds.REMARK_KINDS):
        return []
    return [Mention(Turn("", words, Slot(), role="unread"), False, build_slots(clause))]


def _read_sentence(tokens: Sequence[Token]) -> list[Mention]:
    positions = [at for at, token in enumerate(tokens) if token.kind == kinds.NAME]
    if not positions:
        return []
    mentions = {
        at: Mention(Turn("", tokens[at].text, Slot()), tokens[at].is_known) for at in positions
    }
    ends = [*positions[1:], len(tokens)]
    gaps = [list(tokens[: positions[0]])]
    gaps += (list(tokens[at + 1 : end]) for at, end in zip(positions, ends, strict=True))
    brackets = [_take_bracket(gap) for gap in gaps[1:]]
    listed = list(mentions.values())
    _assign_slots(listed, gaps, brackets)
    _assign_labels(listed, gaps, brackets)
    _assign_details(listed, gaps, brackets)
    _settle_remarks(mentions, tokens)
    remarks = " ".join({mention.turn.remark for mention in listed})
    for mention in listed:
        mention.sentence = tokens
        mention.remarks = remarks
    return listed


def find_unused(mention: Mention, where: str, finder: UnusedFinder) -> list[UnusedText]:
    """Return the mention's sentence if it has unused words that are not about somebody else."""
    own = mention.turn.remark
    tokens = [
        Token(" ", " ") if token.text in mention.remarks and token.text not in own else token
        for token in mention.sentence
    ]
    words = finder.list_words(tokens, kinds.WORD)
    texts = describe(where, mention.sentence, words, "cell")
    # Her own remark is only a note, unless it sets days against each other: 每周五（13日除外）.
    has_several_days = len(select(mention.sentence, kinds.DATE + kinds.WEEKDAY)) > 1
    if own and not (has_several_days and any(text.needs_days for text in texts)):
        return describe(where, mention.sentence, words, "note")
    return texts


def _take_bracket(gap: list[Token]) -> list[Token]:
    """Remove and return the bracket that directly follows a name."""
    match = _BRACKET.match(shape_of(gap))
    bracket = gap[: match.end()] if match else []
    del gap[: len(bracket)]
    return bracket


def _assign_slots(
    mentions: list[Mention], gaps: list[list[Token]], brackets: list[list[Token]]
) -> None:
    """Set each mention's slots from the days and shifts before it, after it and in its bracket."""
    following = _find_following(gaps)
    if kinds.SHIFT not in following and not select(gaps[0], kinds.SHIFT):
        for gap, bracket in zip(gaps[1:], brackets, strict=True):
            if re.fullmatch("S[ ,]+", shape_of(gap)):  # 王芳上午 李娟
                bracket.append(gap.pop(0))
    leading = "".join(kind for kind in AXIS_KINDS if kind not in following)
    before = [Slot()]
    for mention, gap in zip(mentions, gaps, strict=False):
        if stated := select(_drop_vacant(gap), leading):
            before = _continue_slots(before, stated)
        mention.slots = before
    after = [Slot()]
    for mention, gap, bracket in reversed(list(zip(mentions, gaps[1:], brackets, strict=True))):
        if stated := select(gap, following):
            after = build_slots(stated)
        for own in (after, build_slots(bracket)):
            general = mention.slots
            if any(slot.has_days for slot in own):
                general = [slot if slot.last else slot.without_days() for slot in general]
            mention.slots = [slot.over(other) for slot in own for other in general]


def _find_following(gaps: list[list[Token]]) -> str:
    """Return the kinds of token that follow their names, as the days do in "王芳 2日 李娟 3日".

    Days follow if one comes after the last name and none before the first. So do shifts.
    """
    return "".join(
        group
        for group in (DAY_KINDS, kinds.SHIFT)
        if re.search(f"[{group}](?!\\)?:)", shape_of(gaps[-1])) and not select(gaps[0], group)
    )


def _continue_slots(before: list[Slot], stated: list[Token]) -> list[Slot]:
    """Return the slots after a further day or shift in the same sentence.

    A new shift keeps the days. A new day drops the earlier days and shifts, except that a weekday
    stays within an earlier range.
    """
    slots = build_slots(stated)
    if not select(stated, kinds.DATE + kinds.WEEKDAY):
        return [slots[0].over(slot) for slot in before]
    general = before[0]
    if not (general.last and not select(stated, kinds.DATE)):
        general = general.without_days()
    return [slot.over(replace(general, shifts=())) for slot in slots]


def _drop_vacant(gap: list[Token]) -> list[Token]:
    """Drop the days and shifts that nobody has: the 上午 of 上午：无 下午：王芳."""
    kept: list[Token] = []
    # A colon or a word closes the kinds before it. If one recurs, its first use had no name.
    closed: set[str] = set()
    for token in gap:
        if token.kind in f":{kinds.WORD}{kinds.REMARK_KINDS}":
            closed = {earlier.kind for earlier in kept}
        elif token.kind in AXIS_KINDS:
            if token.kind in closed:
                finer = kinds.SHIFT if token.kind == kinds.SHIFT else "DWS"
                kept = [earlier for earlier in kept if earlier.kind not in finer]
                closed = set()
            kept.append(token)
    return kept


def _assign_labels(
    mentions: list[Mention], gaps: list[list[Token]], brackets: list[list[Token]]
) -> None:
    """Give each mentioned person the label and place that apply to her.

    A label such as 带班领导 or 请假： holds until the next label, day or shift.
    """
    label = None
    place = ""
    for index, mention in enumerate(mentions):
        gap = gaps[index]
        if index and re.match("L(?! ?:)", shape_of(gap)):
            gap = gap[1:]  # it belongs to the name before
        if re.search(f"[{AXIS_KINDS}Hfwv]", shape_of(gap)) and not select(gap, kinds.DIGITS):
            label = None
        # Find the gap's label. A later heading ends it, as 值班: does in 带班领导:无 值班:王芳. A
        # 请假 without a colon after a name is about that name, and labels nobody.
        if match := re.search(r"([LG]|OH?(?=:)|^O)[^LG]*$", shape_of(gap)):
            is_ended = gap[match.start()].kind != kinds.SIGNER and re.search("[HfS]:", match[0][2:])
            label = (
                None
                if is_ended or (index and match[0][:2] in ("O", "O ", "O,"))
                else gap[match.start()]
            )
        places = re.finditer("v" if index == 0 else "v(?=[fH]* ?:)", shape_of(gap))
        place = "".join(gap[match.start()].text for match in places) or place
        attached = gaps[index + 1][:1] if re.match("L(?! ?:)", shape_of(gaps[index + 1])) else []
        own = select([*brackets[index], *attached], "".join(ROLES))
        _label(mention, own[0] if own else label, place)


def _label(mention: Mention, label: Token | None, place: str) -> None:
    mention.turn = replace(mention.turn, place=place)
    if label and label.kind in ROLES:
        mention.turn = replace(mention.turn, role=ROLES[label.kind], label=label.text)
    elif label and label.kind == kinds.OFF:
        mention.turn = replace(mention.turn, is_off=True)
        mention.is_settled = True


def _assign_details(
    mentions: list[Mention], gaps: list[list[Token]], brackets: list[list[Token]]
) -> None:
    """Note a phone or village after a name, and doubt her turn for any other words."""
    words = select([token for gap in gaps for token in gap], kinds.WORD)
    is_sentence = sum(len(word.text) for word in words) > _LONGEST_LABEL or any(
        NEGATION.search(word.text) and word.text != "无" for word in words
    )
    for mention, gap, bracket in zip(mentions, gaps[1:], brackets, strict=True):
        trailing = re.match(r"[ ,:Hfp]*(?:[wv](?![fH]* ?:))?", shape_of(gap))
        own = [*bracket, *gap[: trailing.end() if trailing else 0]]
        digits = [re.sub(r"\D", "", token.text)[-4:] for token in select(own, kinds.DIGITS)]
        hints = digits or [token.text for token in select(own, kinds.PLACE)]
        doubtful = words if is_sentence else select(own, kinds.WORD)
        remark = " ".join(token.text for token in doubtful)[: kinds.MAX_REMARK]
        mention.turn = replace(mention.turn, hint="".join(hints[:1]), remark=remark)


def _find_stand_ins(mentions: dict[int, Mention], tokens: Sequence[Token], shape: str) -> None:
    """Note a stand-in whose text does not say for certain whom she replaces."""
    for match in _STAND_IN.finditer(shape):
        at = shape.index(kinds.NAME, match.start())
        is_listed = re.search("N[ ,]*$", shape[:at]) or re.match("[ ,]*N", shape[at + 1 :])
        if is_listed or not is_certain(tokens, *match.span()):
            continue
        names = [mention.turn.name for other, mention in mentions.items() if other < at]
        if re.search(r"N ?\([^N)]*$", shape[:at]):  # 王芳（有事，由李娟代班）
            names = names[-1:]
        mentions[at].turn = replace(mentions[at].turn, replaces=tuple(names))


def _settle_remarks(mentions: dict[int, Mention], tokens: Sequence[Token]) -> None:
    """Apply 请假 and 替 where their meaning is certain, and otherwise doubt every other name."""
    shape = shape_of(tokens)
    for pattern in _SETTLED:
        for match in list(pattern.finditer(shape)):
            for group in match.groupdict():
                mention = mentions[match.start(group)]
                mention.turn = replace(mention.turn, is_off=group == "off")
                mention.is_settled = True
            if len(match.groupdict()) == 2 and is_certain(tokens, *match.span()):
                on = mentions[match.start("on")]
                on.turn = replace(on.turn, replaces=(tokens[match.start("off")].text,))
            # Blank out what is understood, keeping positions, so that no later pattern reads it.
            used = re.sub("[NORA]", "_", match[0])
            shape = shape[: match.start()] + used + shape[match.end() :]
    _find_stand_ins(mentions, tokens, shape)
    leading = "".join(kind for kind in "DWS" if kind in shape_of(tokens).partition("N")[0])
    if leading:  # 下午：休息 is about nobody
        shape = re.sub(rf"([{leading}]\)?:? ?)[OC](?![ :]*N)", r"\1_", shape)
    if any(mention.is_settled for mention in mentions.values()):
        shape = re.sub("OH?(?=:)|^O", "_", shape)  # the label of those who are off
    if re.search(rf"[{kinds.REMARK_KINDS}]|N ?\(N\)", shape):
        for mention in mentions.values():
            if not mention.is_settled:
                mention.turn = replace(mention.turn, remark=quote(tokens))
