"""Helpers that test_scenario_check_in_and_out.py shares with other test files."""

from datetime import timedelta

from tests.browser.sample_office import Plain, SampleOffice


def publish_open_activity(office: SampleOffice, number: int) -> Plain:
    """Publish an activity that starts in ten minutes, with sign-up and check-in open."""
    title = f"社区清洁第{number}场"
    return office.publish(title, begins=timedelta(minutes=10), lasts=timedelta(hours=1))
