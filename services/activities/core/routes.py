"""The API and page blueprints of the ``core`` group."""

from collections.abc import Callable

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.agreements import api as agreements_api
from services.activities.core.agreements import pages as agreements_pages
from services.activities.core.applicants import pages as applicants_pages
from services.activities.core.attendance.api import arrivals as arrivals_api
from services.activities.core.attendance.api import check_ins
from services.activities.core.attendance.api import joining as joining_api
from services.activities.core.attendance.pages import (
    arrivals,
    check_in,
    correction,
    dashboard,
    joining,
)
from services.activities.core.browsing.pages import activity, home, month, my_shifts, search
from services.activities.core.closing.api import archive as closing_api
from services.activities.core.closing.api import ending as ending_api
from services.activities.core.closing.pages import archive, ending, summary
from services.activities.core.courses import api as courses_api
from services.activities.core.courses import pages as courses_pages
from services.activities.core.messages import api as messages_api
from services.activities.core.news import pages as news_pages
from services.activities.core.publishing import api as publishing_api
from services.activities.core.publishing.pages import (
    actions,
    activity_lists,
    editing,
    natures,
    publish,
    related_work,
    series,
    venues,
)
from services.activities.core.rosters.api import rosters as rosters_api
from services.activities.core.rosters.api import series_rota as series_rota_api
from services.activities.core.rosters.pages import rosters as rosters_pages
from services.activities.core.rosters.pages import series_rota as series_rota_pages
from services.activities.core.sign_ups.api import sign_ups
from services.activities.core.sign_ups.pages import companions, form, move, questions
from services.activities.core.stand_ins import api as stand_ins_api
from services.activities.core.stand_ins import pages as stand_ins_pages
from services.activities.core.voiding import api as voiding_api
from services.activities.core.voiding import pages as voiding_pages
from shared.json_types import JsonDict
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        publishing_api.activity_blueprint(context),
        voiding_api.blueprint(context),
        publishing_api.transition_blueprint(context),
        sign_ups.sign_up_blueprint(context),
        courses_api.blueprint(context),
        check_ins.blueprint(context),
        joining_api.blueprint(context),
        arrivals_api.blueprint(context),
        rosters_api.blueprint(context),
        messages_api.blueprint(context),
        closing_api.blueprint(context),
        ending_api.blueprint(context),
        publishing_api.series_blueprint(context),
        publishing_api.preview_blueprint(context),
        publishing_api.picture_blueprint(context),
        series_rota_api.blueprint(context),
        sign_ups.form_blueprint(context),
        sign_ups.companion_blueprint(context),
        agreements_api.blueprint(context),
        stand_ins_api.blueprint(context),
    ]


def _do_nothing(_: object) -> None:
    """Stand in for an addition that the service does not pass."""


def page_blueprints(
    context: Context,
    *,
    propose_activity: Callable[[], JsonDict] = dict,
    adopt_activity: Callable[[str], None] = _do_nothing,
    load_invitations: my_shifts.LoadInvitations = _do_nothing,
    correct_activity: applicants_pages.CorrectActivity = _do_nothing,
) -> list[Pages]:
    """Return the group's page blueprints.

    The other groups add to some pages through the keyword arguments.
    """
    return [
        home.pages(context),
        news_pages.public_pages(context),
        news_pages.office_pages(context),
        search.pages(context),
        month.pages(context),
        activity.pages(context),
        my_shifts.pages(context, load_invitations),
        courses_pages.pages(context),
        check_in.pages(context),
        joining.pages(context),
        arrivals.pages(context),
        rosters_pages.pages(context),
        activity_lists.pages(context),
        actions.pages(context, correct_activity),
        publish.pages(context, propose_activity, adopt_activity),
        series.pages(context),
        series_rota_pages.pages(context),
        questions.pages(context),
        form.pages(context),
        agreements_pages.pages(context),
        stand_ins_pages.pages(context),
        related_work.pages(context),
        natures.pages(context),
        venues.pages(context),
        editing.pages(context),
        applicants_pages.pages(context, correct_activity),
        ending.pages(context),
        summary.pages(context),
        correction.pages(context),
        archive.pages(context),
        voiding_pages.pages(context),
        dashboard.dashboard_pages(context),
        dashboard.screen_pages(context),
        move.pages(context),
        companions.pages(context),
    ]
