"""The choices on an activity's forms: organisations, teams, venues, related work and deadlines."""

from collections.abc import Sequence
from operator import itemgetter

from services.activities.core.programme.domain.case_links import PLACE, PROJECT, case_label
from services.activities.core.publishing.views import list_recent
from services.activities.core.replicas.domain import TASK, CaseReplica
from services.activities.store import Store
from shared.option_labels import owned_options, tree_options
from shared.pages import Bilingual
from shared.security.auth import Identity

Option = tuple[str, str]  # value and label
# The labels of the cancellation deadlines, by minutes before a shift's start.
_DEADLINES = {
    0: Bilingual("开始前均可", "Until it starts"),
    120: Bilingual("开始前2小时", "2 hours before"),
    720: Bilingual("开始前12小时", "12 hours before"),
    1440: Bilingual("开始前1天", "1 day before"),
    2880: Bilingual("开始前2天", "2 days before"),
    4320: Bilingual("开始前3天", "3 days before"),
}


def organisation_options(identity: Identity, store: Store) -> list[Option]:
    """Return (id, indented name) of the organisations the caller can publish for."""
    return tree_options(store.replicas.organisations_within(identity.paths("organiser")))


def find_own_organisation(identity: Identity, options: Sequence[Option]) -> str:
    """Return the id of the caller's own organisation among the options, if it is one."""
    own = (path.strip("/").rpartition("/")[2] for path in identity.paths("organiser"))
    return next((key for key in own if key in dict(options)), "")


def team_options(identity: Identity, chosen: Sequence[str], store: Store) -> list[Option]:
    """Return (id, name) of the teams available to the caller, plus any already ``chosen``."""
    available = store.replicas.teams_within(identity.paths("organiser"), identity.holder_id)
    teams = {team["_id"]: team for team in available} | store.replicas.teams(chosen)
    dissolved = str(Bilingual("（已解散）", " (dissolved)"))
    return [
        (key, name if teams[key]["status"] == "active" else name + dissolved)
        for key, name in store.replicas.team_choices(teams.values())
    ]


def plan_and_project_options(
    identity: Identity, chosen: Sequence[str], store: Store
) -> dict[str, list[Option]]:
    """Return the open or already ``chosen`` plan items and projects, as options by kind.

    Those of the caller's recent activities come first, including the same item in another year.
    """
    recent = [
        key for row in list_recent(identity, store=store) for key in row.get("belongs_to", ())
    ]
    used = {
        (case["organisation_id"], case["title"]) for case in store.replicas.cases(recent).values()
    }
    paths = identity.paths("organiser")
    selected = store.replicas.cases(chosen)
    options = {}
    for kind in (TASK, PROJECT):
        rows = store.replicas.open_cases(kind, paths)
        # One that is already chosen stays on offer after it has closed.
        rows += [case for case in selected.values() if case["kind"] == kind and case not in rows]
        likely = {row["_id"] for row in rows if (row["organisation_id"], row["title"]) in used}
        options[kind] = sorted(
            case_options(rows, store), key=lambda option: option[0] not in likely
        )
    return options


def case_options(rows: Sequence[CaseReplica], store: Store) -> list[Option]:
    """Return (id, title) options. Plan items assigned down share a title, so duplicates include the
    organisation's name, lowest level first.
    """
    ordered = sorted(rows, key=lambda row: (case_label(row), -len(row["organisation_path"])))
    return owned_options(ordered, case_label, store.replicas.organisations)


def venue_options(venues: Sequence[CaseReplica], store: Store) -> list[Option]:
    """Return (id, title) options. Many villages call their venue the same."""
    return owned_options(venues, itemgetter("title"), store.replicas.organisations)


def list_venues(identity: Identity, chosen: str, store: Store) -> list[CaseReplica]:
    """Return the venues of the caller's organisations and their parents, plus ``chosen``."""
    rows = store.replicas.open_cases(PLACE, identity.paths("organiser"), below=True)
    return rows + [venue for venue in store.replicas.cases([chosen]).values() if venue not in rows]


def deadline_options(chosen: str) -> list[Option]:
    """Return the standard cancellation deadlines, plus the ``chosen`` one if it is custom."""
    options = [(str(minutes), str(label)) for minutes, label in _DEADLINES.items()]
    if chosen.isdecimal() and int(chosen) not in _DEADLINES:
        options.append((chosen, str(Bilingual(f"开始前{chosen}分钟", f"{chosen} minutes before"))))
    return options
