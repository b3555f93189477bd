"""The numbers of this service's records, in words, for the Move in and Move out pages."""

from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.imports.import_export.store import RecordCounts
from shared.exports.counts import word_count
from shared.pages import Bilingual, t
from shared.pages.words import minutes


class CountTexts(NamedTuple):
    """The counts as a page shows them. The text of zero is empty."""

    organisations: str
    volunteers: str
    teams: str
    hours: str


def word_counts(counts: RecordCounts) -> CountTexts:
    total = minutes(counts.minutes)
    return CountTexts(
        word_count(Bilingual("{:,}个组织", "{:,} organisation[s]"), counts.organisations),
        word_count(Bilingual("{:,}名志愿者", "{:,} volunteer[s]"), counts.volunteers),
        word_count(Bilingual("{:,}支服务队", "{:,} team[s]"), counts.teams),
        t(f"累计{total}", f"{total} in all") if counts.minutes else "",
    )


def word_holders(count: int) -> str:
    return word_count(Bilingual("{:,}人持有", "{:,} holder[s]"), count)


def active_path(context: Context, organisation_id: str) -> str:
    return context.store.organisations.get_active(organisation_id, field="organisation_id")["path"]
