"""Read a ledger's column of the people who came, such as 参加人数, as the people reached.

Any doubt leaves the column unused, and the review page asks about it. In a plan, for example,
参加人数 may be the places to fill.
"""

import re
from collections.abc import Mapping

from services.activities.workspace.import_export.domain.rows import MOMENT_COLUMNS
from shared.imports.choices import Choices
from shared.imports.headings import normalise_heading
from shared.imports.layout import Layout
from shared.imports.questions import Tick
from shared.parsing.numbers import head_count_in
from shared.storage.mongo import Document

_KEY = "attendance"
_HEADING = re.compile(r"(?:参加|参与|到场|参会|参训|活动)(?:活动|群众|妇女)?人[数次](?:\(人次?\))?")
# A time of day: 9:00, 下午两点, 9时, 9am.
_CLOCK = re.compile(r"[:：点时]|[ap]m", re.I)


def assign_attendance(layout: Layout) -> None:
    """Use the only such column, if each activity has one row and a head count or none."""
    headings = [h for h in layout.headings_of("") if _HEADING.fullmatch(normalise_heading(h.label))]
    if len(headings) != 1 or layout.headings_of("guests", "places", "role"):
        return
    heading = headings[0]
    figures = [head_count_in(text) for text in layout.texts(heading) if text]
    is_readable = figures and all(figure is not None and not figure % 1 for figure in figures)
    numbers = [text for item in layout.headings_of("external_id") for text in layout.texts(item)]
    has_single_rows = len(set(numbers)) == len(numbers) and not layout.merges_in(heading)
    if is_readable and has_single_rows and not layout.is_chosen(heading):
        layout.assign(heading, "guests")
        layout.needs_no_proposal.add(heading.name)
        zh = f"“{heading.label}”按已结束活动的受益人数导入"
        en = f"“{heading.label}” is imported as the people reached by past activities"
        layout.assume(_KEY, "guests", (zh, en))


def offer_attendance(layout: Layout) -> None:
    """Ask about a bare 人数 in a table without times, which has no places to fill."""
    if layout.headings_of("guests", "role"):
        return
    for heading in layout.headings_of("places"):
        if normalise_heading(heading.label) != "人数" or layout.is_chosen(heading):
            continue
        moments = (
            text for item in layout.headings_of(*MOMENT_COLUMNS) for text in layout.texts(item)
        )
        if layout.sample(heading) and not any(map(_CLOCK.search, moments)):
            zh = f"“{heading.label}”是已结束活动的受益人数"
            en = f"“{heading.label}” is the people reached by past activities"
            on = Choices({heading.name: "guests"}, answers={_KEY: "guests"})
            layout.offers.append(Tick(zh, en, on, Choices({heading.name: "places"})))


def without_attendance(given: Document, answers: Mapping[str, str]) -> Document:
    """Return an activity as releases up to 0.7 read it, which left the column out."""
    if _KEY not in answers or "results" not in given:
        return given
    others = {name: value for name, value in given.items() if name != "results"}
    results = given["results"] | {"guests": 0}
    return others | ({"results": results} if any(results.values()) else {})
