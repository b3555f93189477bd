"""Repeat on a workbook's sheets the page's warning that the figures are incomplete."""

from collections.abc import Sequence
from dataclasses import replace

from services.hours.context import Context
from services.hours.reporting.outstanding.views import build_reader
from services.hours.reporting.person_totals.views import labels
from services.hours.reporting.person_totals.views.papers import Paper
from services.hours.reporting.person_totals.views.tables import Tables
from shared.office.outstanding.backlogs import Backlog
from shared.office.outstanding.warning import build_warning, read_carried_shifts
from shared.pages.kept_apart import describe_kept_apart
from shared.pages.words import t
from shared.security.auth import Identity


def add_warnings(
    papers: Sequence[Paper], tables: Tables, by: Identity, context: Context, unconfirmed: str = ""
) -> list[Paper]:
    """Give the first paper the whole warning, and each unit's paper its own part.

    ``unconfirmed`` has the shifts that the page's warning carried to its download button.
    """
    first = tables.days.first
    last = tables.days.last
    root_id = tables.tree.root_id
    names = {key: row["name"] for key, row in tables.tree.organisations.items()}
    shifts = read_carried_shifts(unconfirmed, names)
    # The file is passed on, so it must not say "awaiting your approval".
    waiting = build_reader(context).read(root_id, first, last, by)
    batches = [backlog._replace(can_settle=False) for backlog in waiting]

    def word(key: str, shifts: Sequence[Backlog], batches: Sequence[Backlog]) -> str:
        query = {"organisation_id": key, "from": str(first), "to": str(last)}
        return build_warning(query, shifts, batches, is_unchecked=False).text

    whole, *units = papers
    sentences = [word(root_id, shifts, batches)]
    if tables.held_minutes:
        sentences.append(labels.describe_held(tables.held_minutes))
    replicas = context.store.replicas
    path = replicas.known_organisation(root_id)["path"]
    sentences.append(describe_kept_apart(replicas, path, last.year))
    warned = [replace(whole, warning=t("", " ").join(filter(None, sentences)))]
    for paper in units:
        key = paper.organisation_id
        own_shifts = [backlog for backlog in shifts if backlog.organisation_id == key]
        own_batches = [backlog for backlog in batches if backlog.organisation_id == key]
        warned.append(replace(paper, warning=word(key, own_shifts, own_batches)))
    return warned
