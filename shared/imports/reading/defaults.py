"""Show what is stored where no cell says it, and propose whatever in the file may say otherwise."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import islice, pairwise, product

from shared.imports.captions import SECTION_TITLE, TITLE
from shared.imports.choices import ABOVE, EMPTY, KEEP, SKIP, Choices, digest
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.organisations import KnownPlaces
from shared.imports.questions import Tick, Words, ask_to_choose
from shared.imports.reading.meanings import read_caption
from shared.imports.reading.proposals import offer_column
from shared.imports.review.masking import mask_ids
from shared.imports.rows import Row

_PLACES = ("organisation", "parent_id")
_SIGNED = re.compile(r"(?:[人字名]|日期|时间)[:：]\s*[\w./-]+")
_MAX_VALUES, _MAX_NOTES = 500, 50


def propose_home(layout: Layout, places: KnownPlaces) -> None:
    """Propose the organisation that a title names, and set ``home`` once it is accepted."""
    caption = " ".join([*layout.open_titles, layout.sheet_name])
    stated = (item.text for name in _PLACES for item in layout.stated.get(name, ()))
    is_placed = any(map(layout.sample, layout.headings_of(*_PLACES))) or TITLE in layout.covered
    if is_placed or any(map(places.matches, stated)) or not (named := places.named_in(caption)):
        return
    root = places.find(None)
    labels = {root["_id"]: root["name"]} | {n["_id"]: places.label(n["path"]) for n in named}
    if layout.answers.get(key := f"place of {digest(caption)}") in labels:
        layout.home = layout.answers[key]
    elif named[1:]:
        zh, en = f"“{caption[:40]}”导入哪个组织？", f"Import “{caption[:40]}” where?"
        (layout.ask if layout.is_on_page else layout.propose)(ask_to_choose(key, zh, en, labels))
    else:
        (own, name), (off, on) = labels.values(), (Choices(answers={key: at}) for at in labels)
        zh, en = f"标题 → 所属组织 {name}（否则为{own}）", f"Title → {name}, rather than {own}"
        layout.offers.append(Tick(zh, en, on, off, layout.is_on_page))


def review_defaults(
    layout: Layout, rows: Sequence[Row], columns: Sequence[Column], places: KnownPlaces | None
) -> Iterator[tuple[str, Words]]:
    """Yield by field each default with a row that gets it, and add its rivals to ``offers``."""
    layout.offers += (*_offer_texts(layout, rows, columns), *_offer_corrections(layout, columns))
    subjects = layout.headings_of("name") or layout.headings_of("title")
    for column in (c for c in columns if c.default or c.looks_like):
        name, needed = column.name, layout.headings_of(*column.default_with)
        sources, is_place = layout.headings_of(name), name in _PLACES
        concerned = (row for h in needed for row in rows if row.cells[h.name])
        lacking = (
            row
            for row in (concerned if column.default_with else rows)
            if not any(has_text(row.cells[h.name]) for h in sources)
        )
        if name in {*layout.covered, *layout.choices.constants} or not (row := next(lacking, None)):
            continue
        is_stated = name in {*layout.stated, *layout.section_fields} or (is_place and layout.home)
        if not (default := ("按标题", "as in the title") if is_stated else column.default):
            continue
        for tick in _list_rivals(layout, column, places if is_place else None):
            zh, en = f"{tick.zh}；否则：{default[0]}", f"{tick.en}; otherwise: {default[1]}"
            layout.offers.append(Tick(zh, en, tick.on, tick.off, is_on=False, is_open=True))
        if not is_stated:
            who = "".join(f" {mask_ids(row.cells[h.name])}" for h in subjects[:1])
            zh = f"没有“{column.zh}”的（如{row.place:zh}{who[:20]}）→ {default[0]}"
            yield name, (zh, f"No “{column.en}” (as in row {row.place}{who[:20]}) → {default[1]}")


def _list_rivals(layout: Layout, column: Column, places: KnownPlaces | None) -> Iterator[Tick]:
    """Offer the cell above a blank one, or else each unused column with a value of the field."""
    for heading in filter(layout.sample, layout.headings_of(column.name)):
        name, texts = heading.name, layout.texts(heading)
        is_settled = name in (column.zh, column.en, *layout.choices.blanks) or all(texts)
        if texts[0] and not (is_settled or any(a and a == b for a, b in pairwise(texts))):
            on, off = (Choices(blanks={name: rule}) for rule in (ABOVE, EMPTY))
            yield Tick(f"“{name}”空白的 → 同上一行", f"A blank “{name}” → as above", on, off)
        return
    labels = {label for labels in column.choices.values() for label in labels}
    suits = places.is_below if places else column.looks_like or labels.__contains__
    for heading in _list_free(layout):
        for text in _find_value(layout.texts(heading), suits):
            yield offer_column(layout, heading, column, text)


def _find_value(texts: Sequence[str], suits: Callable[[str], object]) -> Iterator[str]:
    return islice(filter(suits, islice(filter(None, dict.fromkeys(texts)), _MAX_VALUES)), 1)


def _list_free(layout: Layout) -> list[Heading]:
    """List the unused columns that no choice, proposal or likely answer is about."""
    taken = {*layout.choices.headings, *layout.covered, *layout.disputed}
    taken |= {n for q in layout.proposals for option in q.options for n in option.choices.headings}
    free = (h for h in layout.headings_of("") if h.name not in taken)
    return [h for h in free if mask_ids(h.name) == h.name and not is_serial_heading(h.name)]


def _offer_corrections(layout: Layout, columns: Sequence[Column]) -> Iterator[Tick]:
    """Offer a column in place of one that it mostly repeats, or whose kind of values it holds."""
    for column in (c for c in columns if (c.unit or c.stated_in) and not c.repeats):
        for used, other in product(layout.headings_of(column.name)[:1], _list_free(layout)):
            pairs = zip(layout.texts(used), layout.texts(other), strict=True)
            differing = [text for own, text in pairs if text != own]
            is_twin = 2 * len(differing) <= sum(map(bool, layout.texts(used)))
            suits = has_text if is_twin else column.looks_like
            for text in _find_value(differing, suits) if suits else ():
                zh, en, on, off, *_ = offer_column(layout, other, column, text)
                zh, en = f"{zh}，不用“{used.label}”", f"{en}, instead of “{used.label}”"
                yield Tick(zh, en, on | Choices({used.name: ""}), off, is_on=False)


def _offer_texts(layout: Layout, rows: Sequence[Row], columns: Sequence[Column]) -> Iterator[Tick]:
    """Ask about the rows under an unread section title, or whose name or date a note mentions."""
    lines = (line for line in layout.below if line.number in layout.skipped and not line.hidden)
    notes = ["".join(line.cells) for line in lines if sum(map(bool, line.cells)) == 1]
    titles = {*layout.sections.values()}
    notes = [text for text in notes if text not in titles][-_MAX_NOTES:]
    for column in (c for c in columns if c.name in layout.section_fields):
        is_chosen = layout.choices.headings.get(SECTION_TITLE) == column.name
        titles = {text for text in titles if not read_caption(column, text, is_chosen)}
    mentioned: dict[str, dict[str, str]] = defaultdict(dict)
    for row in rows if titles else ():
        for title in titles.intersection(row.section.split(" / ")):
            mentioned[f"“{title}”"][row.reference] = SKIP
    for field, texts in (("name", [*layout.titles, *notes]), ("date", notes)):
        text = _SIGNED.sub("", "\n".join(texts))
        for heading, row in product(layout.headings_of(field)[:1], rows):
            if (cell := row.cells[heading.name])[1:] and cell in text:
                note = next((line for line in text.splitlines() if cell in line), text)
                mentioned[f"{cell} · “{note}”"][row.reference] = SKIP
    for text, skips in mentioned.items():
        if (key := f"note {digest(layout.key, text)}") not in layout.answers:
            on, quoted = Choices(answers={key: KEEP}), mask_ids(text)[:200]
            zh, en = f"{quoted}（{len(skips)} 行）", f"{quoted} (rows: {len(skips)})"
            yield Tick(zh, en, on, Choices(rows=skips), is_open=True)
