"""The pages of the activities: one file a subject, thin: form → schema → operation or view."""

from services.activities.context import Context
from services.activities.pages import (
    applicants,
    archive_page,
    calendar_feed,
    check_in_page,
    closing,
    correcting,
    discarding,
    editing,
    entering,
    find,
    front,
    front_office,
    health,
    held,
    import_lists,
    kept,
    learning,
    month_page,
    moving,
    my_code,
    my_shifts,
    news,
    office_part,
    one_activity,
    onsite,
    organise,
    papers,
    person_part,
    publish,
    roll,
    rosters,
    screen,
    series,
    team_part,
    tour,
    unassigned,
    walk_in,
)
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """All pages of this service."""
    return [
        front.pages(context),
        news.pages(context),
        front_office.pages(context),
        find.pages(context),
        month_page.pages(context),
        one_activity.pages(context),
        my_shifts.pages(context),
        learning.pages(context),
        calendar_feed.pages(context),
        check_in_page.pages(context),
        person_part.pages(context.store),
        team_part.pages(context),
        rosters.pages(context),
        held.pages(context),
        organise.pages(context),
        publish.pages(context),
        series.pages(context),
        unassigned.pages(context),
        editing.pages(context),
        applicants.pages(context),
        closing.pages(context),
        correcting.pages(context),
        archive_page.pages(context),
        discarding.pages(context),
        import_lists.pages(context),
        office_part.pages(context),
        health.pages(context.store),
        tour.pages(context),
        *_on_site(context),
    ]


def _on_site(context: Context) -> list[Pages]:
    """What an organiser needs in the square, with her phone or on paper."""
    return [
        onsite.pages(context),
        screen.pages(context),
        roll.pages(context),
        walk_in.pages(context),
        entering.pages(context),
        papers.pages(context),
        moving.pages(context),
        kept.pages(context),
        my_code.pages(context),
    ]
