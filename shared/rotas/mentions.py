"""Read the names of one cell or line, each with the days, shifts and remarks beside it.

"2日 上午:王芳(请假) 下午:李娟" mentions two people: 王芳 is off on the morning of the 2nd, and 李娟
serves that afternoon.
"""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from shared.people.details import count_companions
from shared.people.group_note_lines import count_others
from shared.people.second_names import find_companion
from shared.rotas import tokens as kinds
from shared.rotas.clauses import split_shifts
from shared.rotas.leave import apply_leave_and_stand_ins
from shared.rotas.name_slots import list_slots, resolve_trailing_shifts
from shared.rotas.records import AGAIN, Role, Slot, Turn, UnusedText
from shared.rotas.sentences import NameInSentence, split_at_names
from shared.rotas.slots import build_slots
from shared.rotas.tokens import AXIS_KINDS, NEGATION, Token, quote, select, shape_of
from shared.rotas.unused import UnusedFinder, describe

ROLES: dict[str, Role] = {kinds.LEADER: "leader", kinds.SIGNER: "signer"}
VACANT = re.compile("[无缺空没不关停闭谁待暂休假]")
"""Signs that nobody has a shift, as in 暂缺 (vacant) or 不开门 (closed)."""

_LONGEST_LABEL = 8  # characters; more unknown words than this are prose
_DATE_AFTER_SEPARATOR = re.compile(", ?D")
_LABEL_OF_NAME_BEFORE = re.compile("L(?! ?:)")  # 王芳带班, but not 王芳 带班:李娟
_LAST_LABEL = re.compile(r"([LG]|OH?(?=:)|^O)[^LG]*$")  # 带班领导, 制表人 or 请假人员:
_OTHER_HEADING = re.compile("[HfS]:")  # 值班:
_VENUE_AS_HEADING = re.compile("v(?=[fH]* ?:)")  # 服务站值班:
_DETAILS_AFTER_NAME = re.compile(r"[ ,:Hfp]*(?:[wv](?![fH]* ?:))?")  # a phone, then one word


@dataclass(slots=True)
class Mention:
    """A name, with what its own cell or line says. The caller sets ``turn.where``."""

    turn: Turn
    is_known: bool  # the name is that of one of the office's people
    slots: list[Slot] = field(default_factory=list)
    is_settled: bool = False  # a remark says for certain whether the person serves
    sentence: Sequence[Token] = ()
    all_remarks: str = ""  # on any name of the sentence


def read_mentions(tokens: Sequence[Token]) -> list[Mention]:
    """Return a mention for each name in a text, and for each shift whose people are unreadable."""
    mentions = []
    for sentence in _split_sentences(tokens):
        clauses = split_shifts(sentence)
        for clause in clauses:
            if select(clause, kinds.NAME):
                mentions += _read_clause(clause)
            elif len(clauses) > 1:
                mentions += _list_unread(clause)
    _mark_repeats(mentions)
    return mentions


def _mark_repeats(mentions: Sequence[Mention]) -> None:
    """Give a hint to the second name of 王芳、王芳, who may be another woman."""
    counts: Counter[tuple[object, ...]] = Counter()
    for mention in mentions:
        turn = mention.turn
        if mention.is_known and not (turn.hint or turn.is_off or turn.role):
            key = (turn, *mention.slots)
            counts[key] += 1
            if counts[key] > 1:
                mention.turn = replace(turn, hint=f"{AGAIN}{counts[key]}")


def _split_sentences(tokens: Sequence[Token]) -> list[Sequence[Token]]:
    """Cut at each semicolon or full stop that a date follows."""
    separators = (match.start() for match in _DATE_AFTER_SEPARATOR.finditer(shape_of(tokens)))
    stops = [at for at in separators if tokens[at].text in ";。"]
    return [tokens[start:end] for start, end in pairwise([0, *stops, len(tokens)])]


def _list_unread(clause: Sequence[Token]) -> list[Mention]:
    """Keep a shift that has words in place of names, unless they say that nobody has it."""
    rest = clause[shape_of(clause).find(kinds.SHIFT) :]
    words = quote(select(rest, kinds.WORD))
    if not words or VACANT.search(words) or select(rest, kinds.REMARK_KINDS):
        return []
    return [Mention(Turn("", words, Slot(), role="unread"), False, build_slots(clause))]


def _read_clause(tokens: Sequence[Token]) -> list[Mention]:
    names = resolve_trailing_shifts(split_at_names(tokens))
    slots = list_slots(names)
    labels = _list_labels(names)
    venues = _list_venues(names)
    words = _list_prose(names)
    prose = quote(tokens if len(words) > 1 else words)  # several words are quoted in their sentence
    turns = {
        name.position: _build_turn(name, label, venue, prose)
        for name, label, venue in zip(names, labels, venues, strict=True)
    }
    turns, settled = apply_leave_and_stand_ins(turns, tokens)
    all_remarks = " ".join({turn.remark for turn in turns.values()})
    mentions = [
        Mention(
            turn=turns[name.position],
            is_known=name.token.is_known,
            slots=own_slots,
            is_settled=name.position in settled,
            sentence=tokens,
            all_remarks=all_remarks,
        )
        for name, own_slots in zip(names, slots, strict=True)
    ]
    companions = [
        Mention(turn, False, mention.slots)
        for name, mention in zip(names, mentions, strict=True)
        if (turn := _read_companion(name, mention.turn, is_alone=len(names) == 1))
    ]
    return mentions + companions


def _read_companion(name: NameInSentence, turn: Turn, *, is_alone: bool) -> Turn | None:
    """Return a turn for whoever comes with her: 带董小花, or without a name, as in 王芳+1.

    After several names, a head count such as 2人 is their sum.
    """
    if turn.is_off or turn.role:
        return None
    text = quote([*name.bracket, *name.after]).strip(" (),、;。")
    if companion := find_companion(text):
        return Turn("", companion, Slot(), venue=turn.venue)
    is_plus = re.fullmatch(r"\+ ?\d人?", text) and count_companions(text)
    if is_plus or (is_alone and count_others(text)):
        return Turn("", text, Slot(), role="unread", venue=turn.venue)
    return None


def _list_labels(names: Sequence[NameInSentence]) -> list[Token | None]:
    """Return each name's label, such as 带班领导 (supervisor) or 请假： (on leave).

    A label before a name holds for the following names too. One directly after a name or in its
    bracket is that name's alone.
    """
    labels = []
    current = None
    for index, name in enumerate(names):
        current = _continue_label(current, name.before, is_first=index == 0)
        attached = name.after[:1] if _LABEL_OF_NAME_BEFORE.match(shape_of(name.after)) else []
        own = select([*name.bracket, *attached], kinds.LEADER + kinds.SIGNER)
        labels.append(own[0] if own else current)
    return labels


def _continue_label(
    current: Token | None, between: Sequence[Token], *, is_first: bool
) -> Token | None:
    """Return the label that holds after the tokens between two names, or before the first."""
    if not is_first and _LABEL_OF_NAME_BEFORE.match(shape_of(between)):
        between = between[1:]
    match = _LAST_LABEL.search(shape_of(between))
    if match is None:
        # A day, a shift or any word ends a label, unless it only introduces a phone number.
        has_words = select(
            between, AXIS_KINDS + kinds.HEADING + kinds.FILLER + kinds.WORD + kinds.VENUE
        )
        return None if has_words and not select(between, kinds.DIGITS) else current
    label = between[match.start()]
    if label.kind != kinds.SIGNER and _OTHER_HEADING.search(match[0][2:]):
        return None  # 带班领导:无 值班:王芳
    if not is_first and match[0][:2] in ("O", "O ", "O,"):
        return None  # a 请假 without a colon is about the name before it
    return label


def _list_venues(names: Sequence[NameInSentence]) -> list[str]:
    """Return each name's venue. After the first name, only a heading (服务站:) starts another."""
    venues = ["".join(token.text for token in select(names[0].before, kinds.VENUE))]
    for name in names[1:]:
        matches = _VENUE_AS_HEADING.finditer(shape_of(name.before))
        venues.append("".join(name.before[match.start()].text for match in matches) or venues[-1])
    return venues


def _list_prose(names: Sequence[NameInSentence]) -> list[Token]:
    """Return the unknown words if they are many or deny something, and so concern every name."""
    outside_brackets = [*names[0].before, *(token for name in names for token in name.after)]
    words = select(outside_brackets, kinds.WORD)
    is_long = sum(len(word.text) for word in words) > _LONGEST_LABEL
    is_denial = any(NEGATION.search(word.text) and word.text != "无" for word in words)
    return words if is_long or is_denial else []


def _build_turn(name: NameInSentence, label: Token | None, venue: str, prose: str) -> Turn:
    """Build a turn. A phone or village after the name is its hint, and other words its remark."""
    trailing = _DETAILS_AFTER_NAME.match(shape_of(name.after))
    details = [*name.bracket, *name.after[: trailing.end() if trailing else 0]]
    phone_ends = [re.sub(r"\D", "", token.text)[-4:] for token in select(details, kinds.DIGITS)]
    hints = phone_ends or [token.text for token in select(details, kinds.VENUE)]
    remark = prose or " ".join(token.text for token in select(details, kinds.WORD))
    turn = Turn(
        where="",
        name=name.token.text,
        slot=Slot(),
        is_off=label is not None and label.kind == kinds.OFF,
        venue=venue,
        hint=hints[0] if hints else "",
        remark=remark[: kinds.MAX_REMARK],
    )
    if label and label.kind in ROLES:
        return replace(turn, role=ROLES[label.kind], label=label.text)
    return turn


def find_unused(mention: Mention, where: str, finder: UnusedFinder) -> list[UnusedText]:
    """Return the mention's sentence if it has unused words that are not about somebody else."""
    own = mention.turn.remark
    tokens = [
        Token(" ", " ") if token.text in mention.all_remarks and token.text not in own else token
        for token in mention.sentence
    ]
    words = finder.list_words(tokens, kinds.WORD)
    texts = describe(where, mention.sentence, words, "cell")
    # Her own remark is only a note, unless it sets days against each other: 每周五（13日除外）.
    has_several_days = len(select(mention.sentence, kinds.DATE + kinds.WEEKDAY)) > 1
    if own and not (has_several_days and any(text.needs_days for text in texts)):
        return describe(where, mention.sentence, words, "note")
    return texts
