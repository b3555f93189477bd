"""The administrator is reminded to store the secrets until confirming, and after a rotation.

The secrets are the installation's keys, of which the office must keep a separate copy.
``run_watch`` runs the monitoring step that checks this and returns its result. PART is the page
fragment with the reminder. ``site.open(grants=...)`` returns a browser signed in as the user
VOLUNTEER with those roles; "/a/" is the top organisation and "/a/b/" a branch.
"""

import re
from typing import Any

import pytest

from deploy.health.probes import Installation
from deploy.health.watcher import remind_of_secrets
from deploy.local.keys import new_key
from shared.health import store, stored_secrets
from shared.health.checks import Check
from shared.time.clock import system_clock
from tests.integration.hours.access_matrix.callers import VOLUNTEER

PART, CONFIRM = "/hours/parts/secrets", "/hours/secrets-confirmation"


def run_watch(site: Any) -> Check:
    remind_of_secrets(Installation(lambda _: site.service.store.database, system_clock()))
    return get_check(site)


def get_check(site: Any) -> Check:
    checks = store.load(site.service.store.database, system_clock())
    return next(check for check in checks if check.name == "secrets")


def test_the_reminder_stays_until_confirmed_and_returns_after_a_rotation(
    site: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = new_key()
    monkeypatch.setenv("BACKUP_KEYS", f"1:{key}")
    administrator = site.open(grants=[("administrator", "/a/")])
    assert run_watch(site).status == run_watch(site).status == "warning"
    assert PART in administrator.get("/office/health").text
    assert PART not in administrator.get("/office").text
    done_before = administrator.get("/hours/parts/first-day").text

    administrator.get(PART).form.submit(status=303)
    assert get_check(site).status == run_watch(site).status == "ok"
    assert administrator.get("/hours/parts/first-day").text != done_before
    confirmation = administrator.get(PART)
    assert re.search(r"确认人：王秀英，.*\d+月\d+日 周. \d\d:\d\d", confirmation.text)
    assert not confirmation.forms

    monkeypatch.setenv("BACKUP_KEYS", f"1:{key},2:{new_key()}")
    assert "The keys have changed" in run_watch(site).text.en
    assert "我已保存密钥" in administrator.get(PART).text
    assert [
        entry["by"] for entry in site.service.store.database[stored_secrets.COLLECTION].find()
    ] == [VOLUNTEER]


def test_a_branch_administrator_is_not_asked_and_cannot_confirm(site: Any) -> None:
    run_watch(site)
    branch = site.open(grants=[("administrator", "/a/b/")])
    assert branch.get(PART).text.strip() == ""
    branch.get("/office/health")
    branch.post(CONFIRM, {"csrf": branch.cookies["csrf"]}, status=403)
    assert get_check(site).status == "warning"
