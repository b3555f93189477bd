"""Load the facts, summary and photos of each activity that a bulletin reports."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.publicity.bulletins.domain import facts
from services.activities.publicity.bulletins.domain.privacy import may_involve_children
from services.activities.publicity.bulletins.domain.records import Bulletin, NothingToReport, Photo
from services.activities.publicity.bulletins.domain.titles import widen_punctuation
from shared.contracts.activity_fields import is_withheld
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

# The most photos to choose from for a section, in a bulletin with one section and with several.
_OFFERED_ALONE = 60
_OFFERED_AMONG_SEVERAL = 6


@dataclass(frozen=True, slots=True)
class Subject:
    """An activity, or several dates of one, as a section of a bulletin."""

    section_id: str
    activities: list[Activity]
    sign_ups: list[SignUp]
    occasion: facts.Occasion
    turnout: facts.Turnout
    summary: str  # empty at a shelter, whose location is secret
    photos: list[Photo]  # likewise
    is_routine: bool  # a duty beside other activities, which gets only a closing sentence
    is_shelter: bool
    may_involve_children: bool

    @property
    def is_limited(self) -> bool:
        """Whether shifts of other months, and therefore the results, are left out."""
        # ``facts.limit_to_month`` sets {} for this. Results that were never entered are absent.
        return any(activity.get("results") == {} for activity in self.activities)

    @property
    def activity_ids(self) -> list[str]:
        return [activity["_id"] for activity in self.activities]

    @property
    def attendee_ids(self) -> set[str]:
        return {row["volunteer_id"] for row in self.sign_ups if facts.has_attended(row)}


def load_subjects(
    bulletin: Bulletin, by: Identity, context: Context
) -> tuple[list[Subject], list[str]]:
    """Return the subjects by date, duties last, and the titles of those that no longer count.

    Raises NothingToReport if none is left, and OutOfScope if one has moved out of reach.
    """
    store = context.store
    activities: list[Activity] = []
    dropped: list[str] = []
    chosen_ids: dict[str, str] = {}
    for activity_id in bulletin["activity_ids"]:
        chosen = get_managed_activity(activity_id, by, store=store)
        reported = store.bulletin_sources.list_reported(
            chosen, bulletin["month"], context.clock(), context.zone
        )
        activities += reported
        chosen_ids |= {activity["_id"]: activity_id for activity in reported}
        if not reported:
            dropped.append(chosen["title"])
    if not activities:
        raise NothingToReport(title=dropped[0])
    sign_ups: defaultdict[str, list[SignUp]] = defaultdict(list)
    for sign_up in store.bulletin_sources.list_sign_ups(chosen_ids):
        sign_ups[sign_up["activity_id"]].append(sign_up)
    photos: defaultdict[str, list[Photo]] = defaultdict(list)
    for row in store.bulletin_sources.list_photos(chosen_ids):
        photos[row["activity_id"]].append(_as_photo(row))
    hosts = store.replicas.organisations({activity["organisation_id"] for activity in activities})
    groups = sorted(facts.group_dates(activities), key=lambda group: "duty_id" in group[0])
    has_special = "duty_id" not in groups[0][0]
    offered = _OFFERED_ALONE if len(groups) == 1 else _OFFERED_AMONG_SEVERAL
    subjects = [
        _build_subject(
            chosen_ids[group[0]["_id"]],
            group,
            [row for activity in group for row in sign_ups[activity["_id"]]],
            [photo for activity in group for photo in photos[activity["_id"]]][:offered],
            hosts,
            context,
            is_routine=has_special and "duty_id" in group[0],
        )
        for group in groups
    ]
    return subjects, dropped


def _as_photo(row: Document) -> Photo:
    caption = widen_punctuation(row["about"])
    return Photo(row["_id"], row["activity_id"], caption, row["width"], row["height"])


def _build_subject(
    section_id: str,
    activities: list[Activity],
    sign_ups: list[SignUp],
    photos: Sequence[Photo],
    hosts: Mapping[str, OrganisationReplica],
    context: Context,
    *,
    is_routine: bool,
) -> Subject:
    host = hosts.get(activities[0]["organisation_id"], {}).get("name", "")
    is_shelter = any(map(is_withheld, activities))
    summaries = dict.fromkeys(activity.get("summary", "") for activity in activities)
    return Subject(
        section_id=section_id,
        activities=activities,
        sign_ups=sign_ups,
        occasion=facts.describe_occasion(activities, host, context.clock(), context.zone),
        turnout=facts.count_turnout(activities, sign_ups),
        summary="" if is_shelter or is_routine else "\n".join(filter(None, summaries)),
        photos=[] if is_shelter else [*photos],
        is_routine=is_routine,
        is_shelter=is_shelter,
        may_involve_children=may_involve_children(
            activities, sign_ups, (photo.caption for photo in photos)
        ),
    )
