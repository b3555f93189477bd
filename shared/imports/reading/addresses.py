"""Take people's villages from their home addresses, if the table gives no organisation.

For example, 青山镇青禾村3组 under 家庭住址 (home address) puts the person in the village 青禾村.
"""

import re
from collections.abc import Sequence

from shared.imports.choices import EMPTY, Choices, digest
from shared.imports.columns import Column, has_text
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_numbers
from shared.imports.organisations import KnownPlaces
from shared.imports.place_names import (
    level_of,
    possible_places,
    village_of,
)
from shared.imports.questions import Question
from shared.imports.reading.defaults import list_free
from shared.imports.reading.person_headings import is_own_detail

# The heading of a home address, also as a survey's question: 现住址, 住在哪个村.
_HOME = re.compile(
    "(?:本人|家庭|现在?|目前)?(?:详细|联系|居住|常住|住)?(?:住址|地址|居住地|常住地)(?:[(].*)?"
    "|(?:家?住在?|来自|所在|属于|是)?哪[个一]*(?:村|社区).*|家?住在?哪[里儿]?|(?:home)?address"
)


def read_addresses(layout: Layout, columns: Sequence[Column], places: KnownPlaces) -> None:
    """Assign an address column to the organisation field, if at least half of it names villages.

    An address without any village, such as 幸福路8号, is replaced with "" and so gets the default.
    """
    column = next((column for column in columns if column.reads_addresses), None)
    if not column or layout.title_organisation_id or _is_placed(layout, column.name):
        return
    for heading in (item for item in list_free(layout) if _is_home(layout, item)):
        texts = [*filter(has_text, layout.texts(heading))]
        others = {text for text in set(texts) if not places.find_villages(text)}
        if texts and 2 * sum(text in others for text in texts) <= len(texts):
            blank = (text for text in others if not (places.matches(text) or village_of(text)))
            values = {column.name: dict.fromkeys(blank, "")}
            layout.choices = Choices(values=values) | layout.choices
            layout.assign(heading, column.name)
            layout.blanks[heading.name] = EMPTY
            layout.needs_no_proposal.update((heading.name, column.name))
            zh = (
                f"按“{heading.label}”中的村（社区）确定{column.zh}，没写村名的归入所选组织。"
                "门牌号等不保存。"
            )
            en = (
                f"The village in “{heading.label}” gives the {column.en}. "
                "Rows without one go to the selected "
                "organisation. The rest of an address is not stored."
            )
            layout.assumptions[column.name] = zh, en
            return


def report_unknown_village(layout: Layout, columns: Sequence[Column], places: KnownPlaces) -> None:
    """Say on the review that a title gives no known village, unless the rows have their own.

    A name such as 大岙村 cannot be told from a word such as 文明村 (model village), so the notice
    states only the result.
    """
    column = next((column for column in columns if column.reads_addresses), None)
    if column is None or _is_placed(layout, column.name):
        return
    for title in layout.titles:
        if places.named_without_level(title):  # ``propose_home`` asks
            continue
        villages = [place for place in possible_places(title) if level_of(place) == "village"]
        # ``propose_home`` asks about a title that names an organisation below the selected one.
        is_doubtful = places.may_name_other_place(title) and not places.named_in(title)
        if villages and (is_doubtful or not any(map(places.matches, villages))):
            quoted = mask_numbers(title)
            zh = (
                f"标题“{quoted}”没有对应到已有的村（社区），这些人将直接归入所选组织。"
                "如缺少某个村（社区），请先添加，再重新导入。"
            )
            en = (
                f"The title “{quoted}” matches no known village, so these people go to the "
                "selected organisation. If a village is missing, add it and import again."
            )
            layout.settled.append(Question(f"village of {digest(title)}", zh, en, []))
            return


def _is_placed(layout: Layout, field: str) -> bool:
    """Check whether a column, section, constant or proposal already gives the organisation."""
    given = {
        *layout.stated,
        *layout.section_fields,
        *layout.choices.constants,
        *layout.needs_no_proposal,
    }
    return bool(field in given or layout.headings_of(field))


def _is_home(layout: Layout, heading: Heading) -> bool:
    title = normalise_heading("".join(heading.parts[-1:]))
    return bool(_HOME.fullmatch(title)) and is_own_detail(layout, heading)
