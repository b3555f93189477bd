"""The demo's steps in order, from creating the organisations to issuing certificates."""

from deploy.demo import (
    corrections,
    hour_adjustments,
    onboarding,
    rewards_and_certificates,
    schedule_changes,
    shifts,
    sign_ups,
)
from deploy.demo.state import DemoState
from deploy.demo.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.local.banner import SignIn
from deploy.verify.idle import is_idle


def simulate_season(stage: DemoState, administrator: SignIn, amqp_uri: str) -> None:
    """Simulate a county's season. Raises RequestFailed or WaitTimeout on failure."""
    onboarding.create_county(stage, administrator)
    onboarding.register_all(stage)
    onboarding.appoint_organisers(stage)
    onboarding.create_teams(stage)
    sign_ups.publish_programme(stage)
    sign_ups.sign_up_all(stage)
    schedule_changes.select_applicants(stage)
    schedule_changes.cancel_some_sign_ups(stage)
    schedule_changes.change_and_cancel(stage)
    shifts.run_shifts(stage)
    corrections.close_season(stage)
    corrections.correct_attendances(stage)
    wait_for(
        lambda: is_idle(stage.databases, amqp_uri),
        "the hours of the season",
        seconds=LONG_TIMEOUT_SECONDS,
    )
    hour_adjustments.submit_back_entries(stage)
    hour_adjustments.raise_objections(stage)
    hour_adjustments.request_corrections(stage)
    rewards_and_certificates.lower_redemption_threshold(stage)
    wait_for(
        lambda: is_idle(stage.databases, amqp_uri),
        "the corrected hours",
        seconds=LONG_TIMEOUT_SECONDS,
    )
    rewards_and_certificates.end_notice(stage)
    rewards_and_certificates.redeem(stage)
    rewards_and_certificates.certify(stage)
    corrections.reverse_credits(stage)
