"""Read a rota from running text, such as a WeChat message or the titles and notes of a table.

The lines "11月2日" and "上午:王芳、李娟" give two turns, which both take their day from the first.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell, Row, join_cells
from shared.rotas.chats import drop_addressee, speaks_of_herself
from shared.rotas.clauses import says_leave
from shared.rotas.mentions import ROLES, VACANT, Mention, find_unused, read_mentions
from shared.rotas.notes import Note, denies_duty
from shared.rotas.periods import list_spans
from shared.rotas.records import Slot, Source, Turn, UnusedText, list_minutes
from shared.rotas.slots import build_slots, combine
from shared.rotas.stakes import may_change_turn, title_governs
from shared.rotas.tokens import AXIS_KINDS, Token, promote_words, quote, select, shape_of
from shared.rotas.unused import UnusedFinder, describe, doubt_dropped_days

_LONGEST_HEADING = 4  # characters of other words
_DAYS = kinds.DATE + kinds.WEEKDAY
# "Me" as the person to contact, and not as the one on duty: 跟我说 (tell me), but not 我请假.
_TELL_ME = re.compile("(?:[跟和](?=我[说讲请联])|[向找]|告[诉知]|通知|联系|私[信聊])我")


class LineReader:
    """Reads lines from the top, and carries each heading to the lines under it.

    ``caption`` holds for everything below: the month, a week, a range. ``days`` are those of the
    latest heading or line.
    """

    def __init__(self, sheet_name: Cell, finder: UnusedFinder) -> None:
        self._finder = finder
        self.notes: list[Note] = []
        self._titles: list[tuple[Cell, UnusedText]] = []  # those with unused text
        self._open_headings: list[Note] = []  # with days, and as yet without an entry under them
        self._day_heading: Note | None = None  # likewise, for a day with unused words
        # The unused text of the latest heading of each level. See _find_level.
        self._heading_texts: dict[str, list[UnusedText]] = {}
        # A sheet called 11月 or 周一 dates its lines, unless its name includes a person's.
        is_named = not sheet_name.has(kinds.NAME)
        periods = select(sheet_name.tokens, kinds.MONTH + kinds.WEEK) if is_named else []
        self._base = build_slots(periods)[0]
        self._sheet_venue = _join_venues(sheet_name.tokens)
        self.caption = self._base
        self.venue = self._sheet_venue
        is_day = is_named and sheet_name.has(_DAYS)
        self._sheet_days = build_slots(sheet_name.tokens) if is_day else []
        self.days = self._sheet_days
        # The sheet's name, the title and the latest heading above the first entry, if with days.
        self._dated_lines: dict[Source, Cell] = {"sheet": sheet_name} if is_day else {}
        self.has_names = False  # since the latest title
        self._label: Token | None = None  # a heading such as 带班领导 (supervisor)
        self._subheading = ""  # a venue that heads the following lines
        self._takes_bare_names = False  # whether a line of only names gets ``days``
        self._is_under_names = False  # whether the previous line named someone
        self._is_in_notes = False
        self._number = 0  # of the previous line; a gap means a blank line
        self._sender = ""

    def read(self, row: Row) -> Iterator[Turn]:
        if row.sender is not None:
            self._start_message(row.sender)
            return
        line = join_cells(row)
        if row.number > self._number + 1 and self._is_under_names:
            self._takes_bare_names = False
        self._number = row.number
        self._is_in_notes = line.is_note or (self._is_in_notes and not _starts_anew(line))
        drop_addressee(line)
        if speaks_of_herself(line) and not self._is_in_notes:
            yield from self._read_own_words(line)
        # After "周一:" or "上午 ", an unknown word may be a name.
        if re.search(r"[DWS]\)?[: ]", line.shape) and not (self._is_in_notes or line.is_title):
            promote_words(line.tokens)
        self._is_under_names = line.has(kinds.NAME)
        if self._is_under_names:
            yield from self._read_names(line)
        elif self._is_in_notes or line.has(kinds.SIGNER):
            self._note_label(line)
            self.add_note(line)
        else:
            self._read_heading(line)
            if not (speaks_of_herself(line) and line.has(_DAYS)):  # which is a turn already
                self._keep_unused(line)
                yield from self._list_unread(line)

    def add_note(self, line: Cell, names: Iterable[str] = ()) -> None:
        venue = " ".join(filter(None, (self.venue, self._subheading)))
        self.notes.append(Note(line, self.caption, frozenset(names), venue))

    def list_unused(self, *, has_own_days: bool) -> list[UnusedText]:
        """Return the unused text of the headings that govern the next entry."""
        texts: list[UnusedText] = []
        for level, heading_texts in self._heading_texts.items():
            if not (has_own_days and level == _DAYS):
                texts += heading_texts
        return texts

    def note_entry(self, *, has_own_days: bool = False) -> None:
        """Record that the lines so far have an entry under them."""
        if has_own_days:
            self._end_day_heading()
        self.has_names = True
        self._open_headings = []
        self._day_heading = None

    def _end_day_heading(self) -> None:
        """Take a day's heading that has dated no entry for a note: 周六装修 above 6日 王芳."""
        if self._day_heading:
            self.notes.append(self._day_heading)
        self._day_heading = None

    def end_rota(self) -> None:
        """Take a heading without entries for a note on those above it: 值班期限：8日至20日."""
        self._end_day_heading()
        self.notes += self._open_headings
        self._open_headings = []

    def apply_titles(self, turn: Turn) -> Turn:
        """Doubt an entry whose title may change its days, or has days that did not limit it."""
        texts = (text for line, text in self._titles if title_governs(line, text, turn.slot))
        turn = turn.with_unused(texts)
        for source, line in self._dated_lines.items():
            turn = doubt_dropped_days(turn, line, source)
        return turn

    def _keep_unused(self, line: Cell) -> None:
        """File a line without names as a title, as a heading of the next lines, or as a note."""
        if line.has(_DAYS) and not self.has_names:
            self._dated_lines["title" if line.is_title else "heading"] = line
        elif self.has_names and (line.has(kinds.WEEK + kinds.MONTH) or _names_several_days(line)):
            self._end_first_period()
        is_opening = not (
            self.has_names or self._sender or line.has(_DAYS + kinds.SHIFT + kinds.WEEK)
        )
        if denies_duty(line) and not self._finder.find(line, "note"):
            self.add_note(line)  # 周六无值班 (no duty on Saturdays), wherever it stands
        elif line.is_title or (is_opening and (line.has(kinds.MONTH) or _is_sentence(line))):
            self._add_title(line)
        elif self.has_names and line.has(_DAYS) and kinds.NEGATION.search(line.text):
            self.add_note(line)  # 9日不开门 (closed on the 9th) is about the lines above too
        elif not _is_sentence(line):
            self._add_heading(line, is_opening=is_opening)
        elif not self.has_names and line.has(kinds.DAY_KINDS):  # it has dated the lines below
            self._add_title(line)
        else:
            self.add_note(line)

    def _end_first_period(self) -> None:
        """Forget a first heading such as 2日-6日, since the heading of a further period ends it."""
        if (heading := self._dated_lines.get("heading")) and list_spans(heading.tokens):
            del self._dated_lines["heading"]

    def _add_heading(self, line: Cell, *, is_opening: bool) -> None:
        level = _find_level(line)
        texts = self._finder.find(line, "heading")
        if is_opening and not any(may_change_turn(line, text) for text in texts):
            self._finder.prose += texts  # a greeting
        elif level or texts:  # a plain 值班人员: does not end the 上半月 above it
            self._heading_texts[level] = texts
        if level == _DAYS:
            self._end_day_heading()
            self._day_heading = Note(line, self.caption) if texts else None
        is_undecided = level != _DAYS and texts and line.has(_DAYS)
        if self.has_names and (
            is_undecided or (_names_several_days(line) and not self._day_heading)
        ):
            self._open_headings.append(Note(line, self.caption))

    def _add_title(self, line: Cell) -> None:
        texts = self._finder.find(line, "title")
        self._titles += ((line, text) for text in texts)
        self._finder.prose += texts

    def _list_unread(self, line: Cell) -> Iterator[Turn]:
        """Yield a turn for a day that has a sentence in place of names: 4日 还是上回那几位."""
        is_entry = self.has_names and re.match(f"[{_DAYS}]", line.shape) and _is_sentence(line)
        if is_entry and not (line.has(kinds.REMARK_KINDS) or VACANT.search(line.text)):
            slot = build_slots(line.tokens)[0].over(self.caption)
            yield Turn(line.where, quote(select(line.tokens, kinds.WORD)), slot, role="unread")

    def _start_message(self, sender: str) -> None:
        """Begin a chat message, and forget the current days if its sender is a different one.

        A rota may go on in its sender's next message, but not in somebody else's.
        """
        if self._sender and sender != self._sender:
            self.days = []
            self._takes_bare_names = False
            self._heading_texts.pop("", None)  # her 收到 (noted) heads nobody else's lines
        self._is_in_notes = False
        self._sender = sender

    def _read_own_words(self, line: Cell) -> Iterator[Turn]:
        """Read 14号我请假 as the sender's leave, and doubt whatever else she says of a day."""
        slots = build_slots(line.tokens)
        is_dated = slots[0].has_days and not (slots[0].last or line.is_title)
        is_request = "我" not in _TELL_ME.sub("", line.text)  # 来不了的跟我说
        if not is_dated and (is_request or not line.has(kinds.OFF)):
            return
        words = [token for token in line.tokens if token.kind not in AXIS_KINDS]
        is_off = len(slots) == 1 and says_leave(words)
        turn = Turn(line.where, self._sender or "我", Slot(), is_off, venue=self.venue)
        turn = replace(turn, remark="" if is_off else quote(line.tokens))
        turn = turn if self._sender else replace(turn, role="unread")
        if is_off:  # her reason comes first, but words after the leave may limit it
            after = line.tokens[line.shape.rindex(kinds.OFF) :]
            unused = self._finder.list_words(after, kinds.WORD)
            texts = describe(line.where, line.tokens, unused, "cell") if unused else []
            turn = turn.with_unused(
                text._replace(is_pressing=False, needs_days=False) for text in texts
            )
        for slot in slots:
            yield replace(turn, slot=self._complete(slot, [], is_aside=True)[0])

    def _note_label(self, line: Cell) -> None:
        """Keep the days for the names after 例：王芳, which explains a sign-up list."""
        self._label = None
        if not line.text.startswith(("例", "示例", "格式")):
            self.days = []

    def _read_heading(self, line: Cell) -> None:
        if line.is_title:
            self._start_rota(line)
        is_prose = _is_sentence(line)
        slots = build_slots(line.tokens)
        self._label = next(iter(select(line.tokens, kinds.LEADER)), None)
        # A venue that heads the lines under it, as in "服务站:".
        if re.fullmatch("[(]?v[fH)]*:?", line.shape) and line.text.endswith((":", "】")):
            self._subheading = _join_venues(line.tokens)
        if is_prose and self.has_names:
            self.days = []
        elif is_prose:
            self._extend_caption(replace(slots[0], shifts=()))
        else:
            self._extend_caption(slots[0] if len(slots) == 1 else slots[0].without_days())
            self._set_days(line, slots)
        self._takes_bare_names = not (is_prose and self.has_names)
        if not (self.days or self.has_names):
            self.days = self._sheet_days

    def _start_rota(self, title: Cell) -> None:
        if self.has_names:
            self.caption = replace(self._base, year=self._base.year or self.caption.year)
            self.days = []
            self.end_rota()
            self._titles = []
            self._heading_texts = {}
            self._dated_lines.pop("title", None)
            self._dated_lines.pop("heading", None)
        self.has_names = False
        self._subheading = ""
        self.venue = _join_venues(title.tokens) or self._sheet_venue
        if "固定" in title.text or "每周" in title.text:
            self.caption = replace(self.caption, is_weekly=True)

    def _extend_caption(self, slot: Slot) -> None:
        """Take a month, a week or a range. A new one ends the week and range before it."""
        stated = replace(slot if slot.last else slot.without_days(), shifts=(), weekdays=())
        if stated.months or stated.week_label or stated.last:
            self.days = []
            if self.has_names:
                self.caption = replace(self.caption.without_days(), week=0, week_label="")
        self.caption = stated.over(self.caption)

    def _set_days(self, line: Cell, slots: list[Slot]) -> None:
        """Apply a heading's days or shifts to the lines under it.

        A shift above any day joins the caption, and so holds for all the days below. Under a day it
        holds for that day alone. Several shifts say nothing of who has which, unless with 全 (all).
        """
        shifts = slots[0].shifts
        if re.search("W W|D D|n n", line.shape):  # the head of a table whose columns are lost
            self.days = []
        elif line.has(_DAYS):
            self.days = slots
        elif len(shifts) == 1 and (self.caption.shifts or not self.days):
            self.caption = replace(self.caption, shifts=shifts)
            self.days = []
        elif shifts:
            own = shifts if len(shifts) == 1 or "全" in line.text else ()
            self.days = [replace(day, shifts=own) for day in self.days]

    def _read_names(self, line: Cell) -> Iterator[Turn]:
        """Yield the turns of a line that names people."""
        mentions = read_mentions(line.tokens)
        # A note or a signature neither takes the days from above nor passes its own on.
        is_aside = self._is_in_notes or mentions[0].turn.role == "signer"
        inherited = self.days if self._continues_days(line) and not is_aside else []
        is_prose = self._is_prose(line)
        is_change = line.has(_DAYS) and line.has(kinds.INSTEAD + kinds.ARROW)  # 3日改为吴芳
        is_note = self._is_in_notes and not any(mention.is_settled for mention in mentions)
        for mention in mentions:
            if self._is_in_notes and not (mention.is_known or is_change):
                continue
            turn = self._describe(mention, line)
            for slot in mention.slots:
                slots = self._complete(slot, inherited, is_aside=is_aside)
                if is_prose and not (slots[0].has_days or turn.role or turn.is_off):
                    turn = replace(turn, role="note", remark="")  # mentioned, but not on duty
                is_note |= turn.role in ("note", "signer")
                texts = self.list_unused(has_own_days=slot.has_days)
                texts += find_unused(mention, line.where, self._finder)
                yield from (replace(turn, slot=complete).with_unused(texts) for complete in slots)
        names = [mention.turn.name for mention in mentions if mention.turn.role != "signer"]
        # A note about a known person and a day is a doubtful turn of hers already.
        is_asked = line.has(_DAYS) and any(row.is_known and not row.turn.role for row in mentions)
        closes = is_aside and vocabulary.CANCELS.search(line.text)
        # 王芳16日起请假 (on leave from the 16th) also concerns her turns on later days.
        lasts = line.has(kinds.REMARK_KINDS) and vocabulary.OPEN_ENDED.search(line.text)
        if (is_note and not is_asked) or closes or lasts:
            self.add_note(line, names)
        if not is_aside:
            self.note_entry(has_own_days=all(slot.has_days for slot in mentions[0].slots))
            self._pass_days_on(line, mentions[-1].slots)

    def _continues_days(self, line: Cell) -> bool:
        """Check whether the names on a line belong to the days above it."""
        if line.has(kinds.SHIFT + kinds.LEADER):  # 下午:王芳
            return True
        if re.match("[Hv]+:", line.shape):  # 值班人员:王芳
            return True
        is_name_in_sentence = re.match("[^N]*wN", line.shape)  # a word runs into the first name
        return self._takes_bare_names and not is_name_in_sentence

    def _is_prose(self, line: Cell) -> bool:
        """Tell a sentence from a list of names. In a chat, any other word makes a sentence."""
        other_characters = sum(len(token.text) for token in select(line.tokens, kinds.WORD))
        allowed = 0 if self._sender else _LONGEST_HEADING
        return self._is_in_notes or other_characters > allowed

    def _pass_days_on(self, line: Cell, last_slots: list[Slot]) -> None:
        """Remember a line's days for the next. After a trailing comma, its shift goes on too."""
        is_open_ended = line.shape.endswith(",") and not line.text.endswith(("。", ";"))
        if re.match(f"[^N]*[{_DAYS}]", line.shape):  # a day before the first name
            self.days = [slot if is_open_ended else replace(slot, shifts=()) for slot in last_slots]
            self._takes_bare_names = is_open_ended
            before_names = line.tokens[: line.shape.index(kinds.NAME)]
            self._heading_texts[_DAYS] = self._finder.find(
                replace(line, tokens=before_names), "heading"
            )
        elif re.match("[^N]*S", line.shape):  # only a shift before the first name
            shifts = last_slots[0].shifts if is_open_ended else ()
            self.days = [replace(day, shifts=shifts) for day in self.days]

    def _complete(self, slot: Slot, inherited: list[Slot], *, is_aside: bool) -> list[Slot]:
        """Fill in what a slot lacks from the lines above it and from the caption."""
        slot = slot.with_whole_week()
        if slot.has_days:
            return [slot.over(self.caption)]
        if inherited and not is_aside:
            return [own.over(self.caption) for own in combine([slot], inherited)]
        return [slot.over(self.caption.without_days())]

    def _describe(self, mention: Mention, line: Cell) -> Turn:
        turn = mention.turn
        venue = " ".join(filter(None, (self.venue, turn.venue or self._subheading)))
        turn = replace(turn, where=line.where, venue=venue)
        if line.is_hidden:
            turn = replace(turn, role="hidden", label="")
        elif self._label and not turn.role and not line.has(AXIS_KINDS + kinds.HEADING):
            turn = replace(turn, role=ROLES[self._label.kind], label=self._label.text)
        # A name with one time may be a turn, or the sender of a message.
        is_sender = re.fullmatch("N[ ,]*[DW]? ?S", line.shape) and any(
            len(list_minutes(shift)) == 1 for shift in mention.slots[0].shifts
        )
        if is_sender or (self._is_in_notes and not mention.is_settled):
            turn = replace(turn, remark=quote(line.tokens))
        return turn


def _is_sentence(line: Cell) -> bool:
    """Tell a sentence without names from a title or a heading."""
    length = sum(len(token.text) for token in select(line.tokens, kinds.WORD))
    return not line.is_title and (length > _LONGEST_HEADING or line.has(kinds.REMARK_KINDS))


def _names_several_days(line: Cell) -> bool:
    return any(token.slot.last or len(token.slot.weekdays) > 1 for token in line.tokens)


def _find_level(heading: Cell) -> str:
    """Return the kinds of token that a heading states. It holds until the next one with those."""
    if any(token.slot.last for token in heading.tokens):  # a range outlasts the days within it
        return kinds.WEEK
    levels = (kinds.MONTH, kinds.WEEK, _DAYS, kinds.SHIFT)
    return next((level for level in levels if heading.has(level)), "")


def _starts_anew(line: Cell) -> bool:
    """Return whether a line after a note is a rota's again, and no further note."""
    return line.is_title or bool(re.fullmatch(r"[DWKM][DWKMSNHp :,()]*", shape_of(line.tokens)))


def _join_venues(tokens: list[Token]) -> str:
    return "".join(token.text for token in select(tokens, kinds.VENUE))
