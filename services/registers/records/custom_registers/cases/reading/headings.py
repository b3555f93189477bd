"""Find a register's columns under other headings, and ask before a summed one stays empty.

Take a register with the column 参加人数 (participants). A sheet's 参与人数 is rated alike and gets
that column. If the sheet has 男 (men) and 女 (women) instead, both get the column's ``part_key``,
and are added up.

A likely match is enough, because the user confirms it.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.cell_kinds import (
    holds_dates,
    holds_prose,
    is_amount,
    mostly,
)
from services.registers.records.custom_registers.cases.reading.columns import (
    OWNER_COLUMN,
    list_imported,
    part_key,
)
from services.registers.records.custom_registers.cases.reading.confirming import ASK, word_match
from services.registers.records.custom_registers.cases.reading.findings import sample_texts
from services.registers.records.custom_registers.cases.reading.likeness import judge
from services.registers.records.custom_registers.cases.reading.name_pairs import Certainty, Likeness
from services.registers.records.custom_registers.cases.reading.place_columns import (
    assign_owner,
    assign_villages,
    derive_owner,
    list_places,
)
from services.registers.records.custom_registers.domain.definitions import (
    DATES,
    Register,
    RegisterColumn,
    is_required,
    shown_columns,
)
from shared.imports.choices import Choices
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids
from shared.imports.place_names import level_of
from shared.imports.questions import Option, Question, Tick
from shared.imports.reading.person_headings import quote_column
from shared.imports.years import YEAR
from shared.parsing.date_forms import HALF_YEAR, LONE_MONTH, QUARTER
from shared.people.names import is_full_name

# A heading that names a part of the year: 3月 or 第一季度 or 上半年, but not 全年.
_PERIOD = re.compile(f"{LONE_MONTH}|[一二三四五六七八九十]{{1,2}}月份?|{QUARTER}|{HALF_YEAR}")
_MAX_OPTIONS = 8
_MAX_OFFERS = 2


class _Candidate(NamedTuple):
    likeness: Likeness
    heading: Heading


def leave_empty(column: RegisterColumn) -> Choices:
    """Return the answer that a summed column stays empty, which holds for the layout."""
    return Choices(confirmed={f"no column for {column['name']}": column["key"]})


class HeadingMatcher:
    """Gives the columns of one table the fields of a register."""

    def __init__(self, register: Register, layout: Layout) -> None:
        self._register = register
        self._layout = layout
        self._columns = list_imported(register)
        self._texts = {heading: sample_texts(layout, heading) for heading in layout.headings}
        # The fields that the shared reader found by name, before this class changes any.
        self._known = dict(layout.fields)
        self._judged: dict[tuple[str, Heading], Likeness | None] = {}

    def assign_columns(self) -> None:
        """Assign the best pairs first. Columns that fit equally well become a question."""
        layout = self._layout
        self._release_doubtful()
        missing = self._list_missing()
        assign_villages(layout, [item for item in list_places(self._register) if item in missing])
        assign_owner(layout, self._columns)

        decided: list[RegisterColumn] = []
        while ranked := self._rank_missing(without=decided):
            column, candidates = max(ranked, key=lambda pair: _priority(pair[1]))
            tied_columns = [other for other, others in ranked if others[0] == candidates[0]]
            is_tied = len(tied_columns) > 1 or not _has_one_best(candidates)
            if is_tied and not self._is_asked_when_tied(column, candidates):
                decided += tied_columns  # they stay empty, and are only offered
            else:
                self._assign(column, candidates)
                decided.append(column)

        derive_owner(layout, self._register)
        for column in shown_columns(self._register, "organisation"):
            if column["name"] in OWNER_COLUMN.also and layout.headings_of(column["key"]):
                layout.needs_no_proposal.add(OWNER_COLUMN.name)

    def _rank_missing(
        self, without: Sequence[RegisterColumn]
    ) -> list[tuple[RegisterColumn, list[_Candidate]]]:
        """List the missing columns whose best candidate is certain enough, with all candidates."""
        ranked = ((item, self._rank(item)) for item in self._list_missing() if item not in without)
        return [
            (column, candidates)
            for column, candidates in ranked
            if candidates and candidates[0].likeness.certainty >= Certainty.LIKELY
        ]

    def assign_title(self) -> None:
        """Propose the likeliest column of text as the rows' names, if no heading says so."""
        key = self._register["title_key"]
        column = next((item for item in self._list_missing() if item["key"] == key), None)
        if not column:
            return
        is_person = words.meaning_of_text(words.subject_of(column["name"])) in words.PEOPLE
        for heading in self._list_free():
            texts = self._texts[heading]
            # Names should differ: require distinct texts in more than half of the sampled rows.
            is_varied = 2 * len(set(texts)) > len(self._layout.data[: len(texts) * 2])
            if is_varied and _can_name_rows(heading, texts, is_person=is_person):
                self._layout.assign(heading, key)
                return

    def offer_weak_matches(self) -> None:
        """Offer unticked, for each column that would stay empty, an unused one that may be it."""
        layout = self._layout
        offered: set[Heading] = set()
        ranked = [(column, self._rank(column)) for column in self._list_missing()]
        ranked = [pair for pair in ranked if pair[1] and not is_required(self._register, pair[0])]
        for column, candidates in sorted(ranked, key=lambda pair: _priority(pair[1]), reverse=True):
            if self._is_confirmed_empty(column):
                continue
            for likeness, heading in candidates[:_MAX_OFFERS]:
                is_best = likeness == candidates[0].likeness and heading not in offered
                if is_best and likeness.certainty >= Certainty.UNKNOWN and self._texts[heading]:
                    offered.add(heading)
                    zh, en = word_match(heading, column["name"], self._texts[heading][0])
                    on = Choices({heading.name: column["key"]})
                    layout.offers.append(Tick(zh, en, on, leave_empty(column), is_on=False))

    def ask_about_sums(self) -> None:
        """Ask about each summed column that no filled column of the table supplies."""
        layout = self._layout
        for column in shown_columns(self._register, "number"):
            sources = layout.headings_of(column["key"], part_key(column))
            is_settled = self._is_confirmed_empty(column)
            is_settled |= column["key"] in layout.choices.constants or column["required"]
            if layout.data and not (is_settled or any(map(layout.sample, sources))):
                self._ask_about_sum(column, sources)

    def _is_confirmed_empty(self, column: RegisterColumn) -> bool:
        """Check whether the user has already answered that the column stays empty."""
        return leave_empty(column).confirmed.items() <= self._layout.choices.confirmed.items()

    def _ask_about_sum(self, column: RegisterColumn, blank: Sequence[Heading]) -> None:
        """Ask which heading supplies a summed column. ``blank`` are its headings without values.

        The page first shows only a checkbox for leaving it empty. Unticking that stores ASK, which
        brings up the full question. So does a likely heading beside a blank one.
        """
        layout = self._layout
        candidates = self._rank(column)[:_MAX_OPTIONS]
        released = Choices(dict.fromkeys((heading.name for heading in blank), ""))
        options = []
        for _, heading in candidates:
            label = quote_column(layout, heading)
            options.append(Option(label, label, released | Choices({heading.name: column["key"]})))
        certainty = candidates[0].likeness.certainty if candidates else Certainty.UNLIKELY
        empty = Option("表中没有，这一项不填", "None: leave it empty", leave_empty(column))
        # "Leave it empty" is the first option unless a heading is likely.
        options.insert(len(options) if certainty >= Certainty.LIKELY else 0, empty)
        name = column["name"]
        key = f"sum {column['key']}"
        is_doubted = key in layout.answers or (blank and certainty >= Certainty.LIKELY)
        if not is_doubted:
            if all(tick.off != empty.choices for tick in layout.offers):
                zh = f"{name} → 不填 · 表中没有找到它的数字"
                en = f"{name} → left empty · its numbers were not found"
                layout.offers.append(Tick(zh, en, empty.choices, Choices(answers={key: ASK})))
            return
        question = Question(
            key,
            f"台账要合计“{name}”，但表中没有找到它的数字。是哪一列？",
            f"The register adds up “{name}”, but its numbers were not found. Which column is it?",
            options,
        )
        if certainty >= Certainty.LIKELY:
            layout.ask(question)
        else:
            layout.propose(question)

    def _release_doubtful(self) -> None:
        """Judge again a heading known only by its last line, such as 人数 under 其中妇女."""
        for column in self._columns:
            for heading in self._layout.headings_of(column["key"]):
                whole = words.subject_of("".join(heading.parts))
                is_doubtful = words.find_all(words.QUALIFIERS, "".join(heading.parts[:-1]))
                has_rival = [*self._known.values()].count(column["key"]) > 1
                is_exact = whole == words.subject_of(column["name"])
                if len(heading.parts) > 1 and (is_doubtful or has_rival) and not is_exact:
                    self._layout.assign(heading, "")

    def _is_asked_when_tied(self, column: RegisterColumn, candidates: Sequence[_Candidate]) -> bool:
        """Check for a tie that is settled further on. Any other is only offered, unticked."""
        is_needed = is_required(self._register, column)
        is_needed |= column["key"] in (self._register["title_key"], *self._known.values())
        return is_needed or bool(_find_parts(column, candidates))

    def _list_missing(self) -> list[RegisterColumn]:
        """List the register's columns that have neither a heading nor a constant value yet."""
        taken = {*self._layout.fields.values(), *self._layout.choices.constants}
        return [item for item in self._columns if taken.isdisjoint((item["key"], part_key(item)))]

    def _list_free(self, *also: str) -> list[Heading]:
        """List the unused headings and those of the fields ``also``, without row or ID numbers."""
        return [
            heading
            for heading in self._layout.headings_of("", *also)
            if heading.parts and not self._layout.is_chosen(heading)
            if not is_serial_heading(heading.name) and mask_ids(heading.name) == heading.name
            if "身份证" not in heading.name
        ]

    def _rank(self, column: RegisterColumn) -> list[_Candidate]:
        candidates = [
            _Candidate(likeness, heading)
            for heading in self._list_free(YEAR.name if column["kind"] in DATES else "")
            if (likeness := self._judge(column, heading))
        ]
        if parts := _find_parts(column, candidates):
            likeness = max(part.likeness for part in parts)._replace(certainty=Certainty.SURE)
            candidates = [item for item in candidates if item not in parts]
            candidates += [_Candidate(likeness, part.heading) for part in parts]
        return sorted(candidates, key=lambda candidate: candidate.likeness, reverse=True)

    def _judge(self, column: RegisterColumn, heading: Heading) -> Likeness | None:
        if (pair := (column["key"], heading)) not in self._judged:
            likeness = judge(
                column,
                heading,
                self._texts[heading],
                is_needed=is_required(self._register, column),
                is_only_date=len(shown_columns(self._register, *DATES)) == 1,
            )
            if likeness and self._is_one_of_several_phones(column, heading):
                likeness = likeness._replace(certainty=Certainty.UNKNOWN)
            self._judged[pair] = likeness
        return self._judged[pair]

    def _is_one_of_several_phones(self, column: RegisterColumn, heading: Heading) -> bool:
        """Doubt 志愿者电话 for a plain 联系电话, where the sheet also has 监护人电话."""
        phones = [item for item in self._layout.headings if words.PHONE.search(item.name)]
        if heading not in phones or len(phones) < 2 or words.is_anothers_phone(column["name"]):
            return False
        subject = "".join(map(words.subject_of, heading.parts))
        owner = re.sub(words.PHONE.pattern, "", subject)
        return words.is_anothers_phone(subject) and words.meaning_of_text(owner) != "person"

    def _assign(self, column: RegisterColumn, candidates: Sequence[_Candidate]) -> None:
        """Assign the best headings. Giving several the same field makes the shared reader ask."""
        best = [item for item in candidates if item.likeness == candidates[0].likeness]
        field = part_key(column) if _find_parts(column, best) else column["key"]
        for _, heading in best:
            self._layout.assign(heading, field)


def _can_name_rows(heading: Heading, texts: Sequence[str], *, is_person: bool) -> bool:
    """Check whether cells can be the rows' names. ``is_person`` says that each row is a person."""
    if mostly(texts, is_amount) or holds_dates(heading, texts):
        return False
    subject = words.subject_of(heading.label)
    meaning = words.meaning_of_text(subject)
    if meaning not in ("", "topic", "account", *words.PEOPLE - {"staff"}):
        return False
    if holds_prose(texts) and (is_person or meaning not in ("topic", "account")):
        return False
    if words.find_all(words.QUALIFIERS, subject) - words.MILD_QUALIFIERS:
        return False
    holds_places_or_codes = mostly(texts, lambda text: level_of(text) or re.match(r"\d{7}", text))
    return not holds_places_or_codes and mostly(texts, is_full_name) == is_person


def _priority(candidates: Sequence[_Candidate]) -> tuple[Likeness, bool]:
    return candidates[0].likeness, _has_one_best(candidates)


def _has_one_best(candidates: Sequence[_Candidate]) -> bool:
    return all(item.likeness != candidates[0].likeness for item in candidates[1:])


def _find_parts(column: RegisterColumn, candidates: Sequence[_Candidate]) -> list[_Candidate]:
    """Return the columns that make up the whole where none holds it: 男 and 女, or the months."""
    is_part = re.search(f"[男女]|{_PERIOD.pattern}", column["name"])
    if not candidates or is_part or column["kind"] != "number":
        return []
    group = max(candidates, key=lambda item: item.likeness).heading.parts[:-1]
    siblings = [item for item in candidates if item.heading.parts[:-1] == group]
    names = [words.subject_of(item.heading.parts[-1]) for item in siblings]
    if len(names) < 2 or any(re.search(f"{words.TOTAL.pattern}|其中", name) for name in names):
        return []
    # A score is negative only if words such as 贴息 or 上年 set the heading apart.
    if group and any(item.likeness.score < 0 for item in siblings):
        return []
    is_by_sex = sorted(re.sub("性|人数", "", name) for name in names) == ["女", "男"]
    # Funds by level of government, such as 省级 and 县级 under one upper heading.
    is_by_source = all(re.search("[央省市县区镇村]级?(?:财政|资金|补助)?$", name) for name in names)
    is_whole = is_by_sex or all(map(_PERIOD.fullmatch, names)) or (group and is_by_source)
    return siblings if is_whole else []
