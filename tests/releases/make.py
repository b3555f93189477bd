"""Record a release's data and interfaces: ``python -m tests.releases.make 0.8``.

Run it in the release's checkout. It simulates a small season and an office with every kind of
record, and takes some minutes.
"""

import gzip
import json
import sys
from pathlib import Path

from pymongo import MongoClient
from rich.console import Console

from deploy.backup.writer import write
from deploy.demo.season import simulate_season as play_season
from deploy.demo.temporary_stack import DemoStack, open_demo_stack
from deploy.keys import secret_store
from deploy.local import keys
from deploy.verify.idle import verify_when_idle
from deploy.verify.verifier import Evidence
from shared.settings import parse_keys
from tests.browser.sample_history import add_history
from tests.browser.sample_office import SampleOffice
from tests.integration.notifications.vendors import vendors
from tests.releases.accounts import add_changed_number, add_noted_people
from tests.releases.activity_details import (
    add_issued_bulletin,
    add_self_recorded_hours,
    add_sign_up_details,
)
from tests.releases.casework import add_casework
from tests.releases.counted_hours import (
    add_doubtful_imports,
    add_single_back_entry,
    add_team_periods,
)
from tests.releases.credentials import Credentials, add_credentials
from tests.releases.dated_records import (
    add_changed_family,
    add_changed_post,
    add_changed_project,
    add_changed_row,
    add_changed_venues,
)
from tests.releases.door import add_door_arrivals, add_door_decisions, add_listed_match
from tests.releases.duties import add_staffed_duty
from tests.releases.earlier import EARLIER
from tests.releases.handovers import add_handover_changes, add_monthly_template
from tests.releases.imports import add_earlier_hours, add_half_days, add_imports, add_moved_wallet
from tests.releases.interfaces import current_interfaces
from tests.releases.listed_people import add_listed_people
from tests.releases.local_settings import add_day_off, add_local_settings
from tests.releases.natures import add_class_of_days, add_stated_natures
from tests.releases.office_work import add_claims, add_plan_text, answer_return
from tests.releases.overtime import add_overtime
from tests.releases.past_activities import (
    add_own_approvals,
    add_past_corrections,
    add_recording_reminder,
    add_training_session,
)
from tests.releases.personal_choices import add_hidden_names, add_personal_details
from tests.releases.praise import add_commendation, add_round_for_earlier_year
from tests.releases.recalled_choices import add_recalled_namesake, add_recalled_rota_name
from tests.releases.reporting import (
    add_archive,
    add_new_venue,
    add_plan_links,
    add_report_words,
    add_ticked_target,
    add_typed_figures,
)
from tests.releases.rotas import add_remembered_answer, add_rota_duty
from tests.releases.staff_changes import add_held_closure, add_work_handovers
from tests.releases.waiting_powers import add_suspended_pairing, add_unconfirmed_role

_VOLUNTEERS = 120
_STRICT_DETECTORS = '{"night_from": 0, "night_until": 23, "night_minutes": 1}'
_SETTINGS = {"HOURS_FINDINGS": _STRICT_DETECTORS, "WEBHOOK_ALLOWED_NETWORKS": "127.0.0.1"}


def make(release: Path, console: Console) -> None:
    """Record a release. Raises FileExistsError, because a recorded release never changes."""
    release.mkdir()
    promised = json.dumps(current_interfaces(), ensure_ascii=False, sort_keys=True).encode()
    (release / "promises.json.gz").write_bytes(gzip.compress(promised, mtime=0))
    (EARLIER[-1] / "promises.json.gz").unlink()  # only the last release's are compared
    with (
        vendors() as vendor,
        open_demo_stack(
            _VOLUNTEERS, console, settings=_SETTINGS | {"SMS_ADDRESS": vendor.address}
        ) as live_system,
    ):
        amqp_uri = live_system.stack.run.amqp_uri
        play_season(live_system.county)
        office = SampleOffice(live_system)
        add_rota_duty(office)  # first, because it advances the clock by hours
        add_history(office)
        add_casework(office)
        add_claims(office)
        add_plan_text(office)
        answer_return(office)
        add_listed_people(office)
        add_staffed_duty(office)
        add_local_settings(office)
        add_day_off(office)
        add_hidden_names(office)  # early, because an erasure drops archives and imports' choices
        add_imports(office)
        add_earlier_hours(office)
        add_noted_people(office)
        add_changed_number(office)
        add_issued_bulletin(office)
        add_sign_up_details(office)
        add_handover_changes(office)
        add_self_recorded_hours(office)
        add_remembered_answer(office)
        add_half_days(office)
        add_moved_wallet(office)
        add_monthly_template(office)
        add_door_arrivals(office)
        add_past_corrections(office)
        add_own_approvals(office)
        add_training_session(office)
        add_recording_reminder(office)
        add_overtime(office)
        add_door_decisions(office)
        add_listed_match(office)
        add_commendation(office)
        add_work_handovers(office)
        add_held_closure(office)
        add_plan_links(office)
        add_new_venue(office)
        add_personal_details(office)
        add_stated_natures(office)
        add_class_of_days(office)
        add_single_back_entry(office)
        add_doubtful_imports(office)
        add_team_periods(office)
        add_recalled_namesake(office)
        add_recalled_rota_name(office)
        add_changed_family(office)
        add_changed_venues(office)
        add_changed_project(office)
        add_changed_post(office)
        add_changed_row(office)
        add_round_for_earlier_year(office)
        add_typed_figures(office)
        add_ticked_target(office)
        add_suspended_pairing(office)
        add_unconfirmed_role(office, vendor)
        add_report_words(office)
        add_archive(office)
        credentials = add_credentials(office)
        verdict, _ = verify_when_idle(live_system.county.databases, amqp_uri, Evidence())
        if not verdict.exact:
            raise SystemExit(f"not exact: {verdict.findings}")
        _save(release, live_system, credentials)


def _save(release: Path, live_system: DemoStack, credentials: Credentials) -> None:
    known = keys.load_or_generate(live_system.stack.folder)
    of_data = {mark.partition(" ")[0] for mark in secret_store.fingerprints(known)}
    passwords = [f"FIRST_{role}" for role in keys.FIRST_ROLES]
    needed = [*sorted(of_data), "BACKUP_KEYS", "CODE_SECRET", *passwords]
    secrets = {name: known[name] for name in needed}
    now = live_system.county.clock.now().isoformat()
    about = {"now": now, "secrets": secrets, "credentials": credentials}
    (release / "set.json").write_text(json.dumps(about, indent=1) + "\n")
    with (
        MongoClient(live_system.stack.run.mongo_uri) as client,
        (release / "data.kindhours").open("wb") as out,
    ):
        sealed_with = parse_keys(secrets["BACKUP_KEYS"])
        write(out, client, sealed_with, secret_store.fingerprints(secrets), lambda *_: None)


if __name__ == "__main__":
    make(Path(__file__).parent / sys.argv[1], Console())
