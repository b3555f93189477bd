"""The demo's steps in order, from creating the organisations to issuing certificates."""

from deploy.demo import corrections, onboarding, rewards_and_certificates, shifts, sign_ups
from deploy.demo.ledger import wait_for_ledger
from deploy.demo.state import DemoCounty


def simulate_season(county: DemoCounty) -> None:
    """Simulate a county's season. Raises RequestFailed or WaitTimeout on failure."""
    onboarding.create_organisations(county)
    onboarding.register_all(county)
    onboarding.appoint_organisers(county)
    onboarding.create_teams(county)
    sign_ups.publish_programme(county)
    sign_ups.sign_up_all(county)
    sign_ups.select_applicants(county)
    sign_ups.cancel_some_sign_ups(county)
    sign_ups.change_and_cancel(county)
    shifts.run_shifts(county)
    corrections.close_season(county)
    corrections.correct_attendances(county)
    wait_for_ledger(county, "the hours of the season")
    corrections.submit_back_entries(county)
    corrections.raise_objections(county)
    corrections.request_corrections(county)
    rewards_and_certificates.lower_redemption_threshold(county)
    wait_for_ledger(county, "the corrected hours")
    rewards_and_certificates.end_notice(county)
    rewards_and_certificates.redeem(county)
    rewards_and_certificates.certify(county)
    corrections.reverse_credits(county)
