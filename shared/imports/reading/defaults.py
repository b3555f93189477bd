"""Describe the defaults that an import will use, and point out what in the file contradicts them.

A row without an organisation, for example, gets a default one. The review page says so. If the
title or an unused column names a village, the page also offers to use that instead. Each such
offer is a ``Tick`` in ``layout.offers``, and changes nothing until the uploader accepts it.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import islice, pairwise, product

from shared.imports.captions import TITLE
from shared.imports.choices import ABOVE, EMPTY, SKIP, Choices, digest
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers
from shared.imports.organisations import KnownPlaces, is_village
from shared.imports.questions import Question, Tick, Words, answer, ask_to_choose
from shared.imports.reading.column_units import units_in_heading
from shared.imports.reading.naming import name_row, name_some
from shared.imports.reading.notes import offer_mentioned_rows, offer_rows
from shared.imports.reading.proposals import offer_column
from shared.imports.rows import HOME, Row

_PLACES = ("organisation", "parent_id")
# A heading whose values only look like a field's: 邮编 (postcode), 籍贯 (place of origin).
_OTHER_MEANING = re.compile("邮|[短编工卡学]号|(?:服务|活动|值班)地|籍贯|娘家|出生地")
_MAX_VALUES = 500
_MAX_MENTIONED = 40


def propose_home(layout: Layout, places: KnownPlaces, *, has_default_organisation: bool) -> None:
    """Propose the organisation that a title names, in place of the one selected at upload.

    If the uploader selected none herself, a single village is applied and stated instead. She is
    asked if the title names several places, or may mean one that is not known.
    """
    titles = [] if TITLE in layout.choices.headings else layout.titles
    caption = " ".join([*titles, layout.sheet_name])
    stated = (item.text for name in _PLACES for item in layout.stated.get(name, ()))
    is_placed = any(map(layout.sample, layout.headings_of(*_PLACES)))
    is_placed |= not {TITLE, *_PLACES}.isdisjoint(
        (*layout.needs_no_proposal, *layout.choices.constants)
    )
    if is_placed or any(map(places.matches, stated)):
        return
    named = places.named_in(caption)
    possible = [node for node in places.named_without_level("|".join(titles)) if node not in named]
    named = [*named, *possible]
    if not named:
        return
    root = places.find(None)
    labels = {root["_id"]: root["name"]} | {n["_id"]: places.label(n["path"]) for n in named}
    has_unknown = any(map(places.may_name_other_place, [*titles, layout.sheet_name]))
    is_unclear = has_unknown or bool(possible) or len(named) > 1
    if layout.answers.get(key := f"place of {digest(caption)}") in labels:
        layout.accepted_organisation_id = (
            "" if layout.answers[key] == root["_id"] else layout.answers[key]
        )
    elif is_unclear:
        zh = f"“{caption[:40]}”导入哪个组织？"
        en = f"Which organisation is “{caption[:40]}” for?"
        if has_unknown:
            zh += "标题中可能有尚未添加的村（社区）。如是，请先添加，再重新导入。"
            en += " The title may name an unknown village. If so, add it and import again."
        layout.ask(ask_to_choose(key, zh, en, labels))
    elif has_default_organisation and is_village(named[0]):
        layout.accepted_organisation_id = named[0]["_id"]
        village = labels[named[0]["_id"]]
        change = answer(key, root["_id"], f"改为{root['name']}", f"Use {root['name']} instead")
        zh = f"按表格标题，导入{village}"
        en = f"Importing into {village}, as the title says"
        layout.settled.append(Question(key, zh, en, [change]))
    else:
        root_id, named_id = labels
        on = Choices(answers={key: named_id})
        off = Choices(answers={key: root_id})
        zh = f"按表格标题，导入{labels[named_id]}，而不是{labels[root_id]}"
        en = (
            f"Import into {labels[named_id]}, as the title says, rather than into {labels[root_id]}"
        )
        layout.offers.append(Tick(zh, en, on, off))
    layout.title_organisation_id = (
        layout.accepted_organisation_id if is_unclear else named[0]["_id"]
    )


def review_defaults(
    layout: Layout, rows: Sequence[Row], columns: Sequence[Column], places: KnownPlaces | None
) -> Iterator[tuple[str, Words]]:
    """Yield the name of each field whose default some row gets, with a sentence that says so.

    Alternatives that the file suggests are added to ``layout.offers``.
    """
    layout.offers += offer_mentioned_rows(layout, rows, columns)
    layout.offers += _offer_corrections(layout, columns)
    if places and any(column.name == "organisation" for column in columns):
        layout.offers += _settle_other_places(layout, rows, columns, places)
    for column in columns:
        name = column.name
        is_decided = name in layout.needs_no_proposal or name in layout.choices.constants
        if is_decided or not (column.default or column.looks_like):
            continue
        row = _find_row_without(layout, column, rows)
        if row is None:
            continue
        is_place = name in _PLACES
        is_stated = name in {*layout.stated, *layout.section_fields} or (
            is_place and layout.accepted_organisation_id
        )
        default = ("按标题", "as in the title") if is_stated else column.default
        if not default:
            continue
        for tick in _list_rivals(layout, column, rows, columns, places if is_place else None):
            zh = f"{_end_sentence(tick.zh, '。')}如不是，则为：{default[0]}。"
            en = f"{_end_sentence(tick.en, '.')} If not: {default[1]}."
            layout.offers.append(Tick(zh, en, tick.on, tick.off, is_on=False, is_open=True))
        if not is_stated:
            yield name, _describe_default(layout, column, default, row)


def _find_row_without(layout: Layout, column: Column, rows: Sequence[Row]) -> Row | None:
    """Return the first row that has no value for the field and so gets its default."""
    candidates: Iterable[Row] = rows
    if column.default_with:  # the default applies only to rows that have one of those fields
        needed = layout.headings_of(*column.default_with)
        candidates = (row for heading in needed for row in rows if row.cells[heading.name])
    sources = layout.headings_of(column.name)
    for row in candidates:
        if not any(has_text(row.cells[heading.name]) for heading in sources):
            return row
    return None


def _describe_default(layout: Layout, column: Column, default: Words, row: Row) -> Words:
    """Word a default, with the row's number and its name or title as an example."""
    subjects = layout.headings_of("name") or layout.headings_of("title")
    who = ""
    if subjects:
        who = f" {mask_ids(row.cells[subjects[0].name])}"[:20]
    zh = f"未填“{column.zh}”的行（如{row.location:zh}{who}），默认为：{default[0]}"
    en = f"Default for rows without “{column.en}”, such as row {row.location}{who}: {default[1]}"
    return zh, en


def _end_sentence(text: str, stop: str) -> str:
    return text if text.endswith(("？", "?")) else text + stop


def _settle_other_places(
    layout: Layout, rows: Sequence[Row], columns: Sequence[Column], places: KnownPlaces
) -> Iterator[Tick]:
    """Ask about the rows that name another place than their caption, and move them if told to."""
    headings = layout.headings_of("address") + layout.headings_of("")
    find = cache(places.matches)
    # (The caption's place, the id to move to or "") -> (a quoted cell, the rows).
    groups: dict[tuple[str, str], tuple[str, list[Row]]] = {}
    for row in rows:
        caption = row.stated.get("organisation", "")
        homes = find(caption or layout.title_organisation_id)
        if len(homes) != 1:
            continue
        for heading in headings:
            text = row.cells[heading.name]
            others = places.named_in(text, homes[0]["path"])
            # An unused column of bare names is offered as a whole.
            if others and (heading.name in layout.fields or not places.is_below(text)):
                target = "" if caption or others[1:] else others[0]["_id"]
                quoted = f"{heading.label} {mask_numbers(text)[:_MAX_MENTIONED]}"
                groups.setdefault((homes[0]["name"], target), (quoted, []))[1].append(row)
                break
    for (home, target), (quoted, own) in groups.items():
        if not target:
            yield from offer_rows(layout, f"{home} ≠ {quoted}", own, columns)
        elif (key := f"place of {digest(layout.key, target)}") not in layout.answers:
            name = places.find(target)["name"]
            who_zh, who_en = name_some(own, lambda row: name_row(row, columns))
            zh = f"{who_zh}（{quoted}）属于{name}。如不是，则与其他行归入同一组织。"
            en = (
                f"Put {who_en} ({quoted}) in {name}. "
                "If not, the organisation is that of the other rows."
            )
            on, off = (Choices(answers={key: value}) for value in (target, SKIP))
            yield Tick(zh, en, on, off, is_on=False, is_open=True)
        elif layout.answers[key] == target:
            for row in own:
                row.stated = {**row.stated, HOME: target}


def _list_rivals(
    layout: Layout,
    column: Column,
    rows: Sequence[Row],
    columns: Sequence[Column],
    places: KnownPlaces | None,
) -> Iterator[Tick]:
    """Offer the cell above a blank one, or else each unused column with a value of the field.

    A detail of one person, such as 队长 or 户主, never holds for the rows below her.
    """
    is_personal = bool(column.default_with) or column.name == "relation"
    for heading in filter(layout.sample, layout.headings_of(column.name)):
        name = heading.name
        texts = layout.texts(heading)
        is_settled = name in (column.zh, column.en, *layout.choices.blanks) or all(texts)
        is_settled |= is_personal
        # A list that writes the same value twice in a row does not use blanks to mean "as above".
        is_settled |= any(a and a == b for a, b in pairwise(texts))
        blanks = [row for row in rows if not row.cells.get(name)]
        first = next((row for row in blanks if row.cells_above.get(name)), None)
        if texts[0] and first and not is_settled:
            who = name_row(first, columns)
            on, off = (Choices(blanks={name: rule}) for rule in (ABOVE, EMPTY))
            above = mask_numbers(first.cells_above[name])[:_MAX_MENTIONED]
            others_zh, others_en = ("等", " and others") if len(blanks) > 1 else ("", "")
            zh = f"{who[0]}{others_zh}未填{name}，是否与上一行相同（{above}）？"
            en = f"“{name}” is blank for {who[1]}{others_en}. Is it as in the row above ({above})?"
            yield Tick(zh, en, on, off)
        return
    labels = {label for labels in column.choices.values() for label in labels}
    suits = places.is_below if places else column.looks_like or labels.__contains__
    for heading in (item for item in list_free(layout) if not _OTHER_MEANING.search(item.label)):
        for text in _find_value(layout.texts(heading), suits):
            yield offer_column(layout, heading, column, text)


def _find_value(texts: Sequence[str], suits: Callable[[str], object]) -> Iterator[str]:
    """Yield the first text that suits, if it is among the first ``_MAX_VALUES`` distinct ones."""
    distinct = filter(None, dict.fromkeys(texts))
    suitable = filter(suits, islice(distinct, _MAX_VALUES))
    return islice(suitable, 1)


def list_free(layout: Layout) -> list[Heading]:
    """List the unused columns that no choice, proposal or likely answer is about."""
    taken = {*layout.choices.headings, *layout.needs_no_proposal, *layout.headings_in_question}
    taken |= {n for q in layout.proposals for option in q.options for n in option.choices.headings}
    free = (h for h in layout.headings_of("") if h.name not in taken)
    return [h for h in free if mask_ids(h.name) == h.name and not is_serial_heading(h.name)]


def is_twin(layout: Layout, used: Heading, other: Heading) -> bool:
    """Check whether a column mostly repeats another."""
    texts = layout.texts(used)
    differing = sum(map(str.__ne__, texts, layout.texts(other)))
    filled = sum(map(bool, texts))
    return 2 * differing <= filled


def _offer_corrections(layout: Layout, columns: Sequence[Column]) -> Iterator[Tick]:
    """Offer a column that mostly repeats a used one, or that holds its kind of values."""
    for column in (c for c in columns if (c.unit or c.stated_in) and not c.repeats):
        for used, other in product(layout.headings_of(column.name)[:1], list_free(layout)):
            if not (suits := has_text if is_twin(layout, used, other) else column.looks_like):
                continue
            pairs = zip(layout.texts(used), layout.texts(other), strict=True)
            for text in _find_value([text for own, text in pairs if text != own], suits):
                if column.further and suits is not has_text:
                    tick = offer_column(layout, other, column.further, text)
                    yield tick._replace(is_on=False, is_open=True)
                else:
                    unit = column.unit and min(units_in_heading(other, column), default=column.unit)
                    worded = replace(layout, units={other.name: unit})
                    zh, en, on, off, *_ = offer_column(worded, other, column, text)
                    zh = f"{zh}，不用“{used.label}”"
                    en = f"{en}, instead of “{used.label}”"
                    yield Tick(zh, en, on | Choices({used.name: ""}), off, is_on=False)
