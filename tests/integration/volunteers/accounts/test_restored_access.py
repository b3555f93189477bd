"""A restore gives back no access that was ended after its backup.

``go_back`` puts the service's database back to a snapshot and treats it as a restore does. The
state that it replaces is the later backup, a real file.
"""

from datetime import timedelta

import pytest

from deploy.backup.later_backup import LaterBackups, store_later_endings
from deploy.backup.restored_access import end_restored_access
from deploy.local.keys import new_key
from services.activities.core.replicas.store.generations import Generations
from services.volunteers.core.accounts.operations.status_changes import change_status
from services.volunteers.core.accounts.operations.tokens import build_identity
from services.volunteers.core.accounts.store.wechat_links import WeChatLinks
from services.volunteers.core.roles.operations import remove_grants
from services.volunteers.membership.later_endings.operations import repeat_later_endings
from services.volunteers.membership.later_endings.store import count_pending
from shared.contracts.catalogue import SERVICES
from shared.storage import restore_hold
from tests.integration.volunteers.conftest import PASSWORD
from tests.support.databases import borrowed_database, restore, take_snapshot
from tests.support.later_backups import SECRETS, write_backup

NEW_PASSWORD = "osmanthus in the rain"


class Backup:
    """A snapshot of the service's database as it is now."""

    def __init__(self, service, others, folder):
        self.service, self.others, self.folder = service, others, folder
        self.at = service.clock.now
        self.snapshot = take_snapshot(service.store.database)
        service.clock.now += timedelta(minutes=1)

    def go_back(self, *, runs_job=True, secrets=SECRETS):
        service, database = self.service, self.service.store.database
        service.clock.now += timedelta(minutes=1)
        write_backup(database, service.clock.now, self.folder / "later.kindhours", secrets)
        restore(database, self.snapshot)
        store_later_endings(database, self.others, self.at, LaterBackups([self.folder], SECRETS))
        databases = dict.fromkeys(SERVICES, self.others) | {"volunteers": database}
        end_restored_access(databases, service.clock.now)
        if runs_job:
            repeat_later_endings(context=service.context)
            assert count_pending(database) == 0


@pytest.fixture
def back_up(service, mongo_uri, tmp_path):
    with borrowed_database(mongo_uri, "activities") as name:
        yield lambda: Backup(service, service.store.database.client[name], tmp_path)


def sign_in(service, phone, password=PASSWORD):
    return service.call("POST", "/sessions", json={"phone": phone, "password": password})


def change_password(service, role):
    body = {"old_password": PASSWORD, "new_password": NEW_PASSWORD}
    assert service.call("PUT", "/volunteers/me/password", role, json=body).status_code < 300


def remove_roles(service, role):
    by = service.person("administrator")["_id"]
    service.store.transaction(
        lambda session: remove_grants(service.person(role), [], by, service.context, session)
    )


def test_sessions_and_tokens_end_and_she_signs_in_again(service, back_up, monkeypatch):
    monkeypatch.setattr("shared.web.revocation_cache.RELOAD_SECONDS", 0)
    phone = service.person("administrator")["phone"]
    tokens = sign_in(service, phone).get_json()
    backup = back_up()
    later_token = service.sign_in(phone)
    backup.go_back()
    renewal = {"refresh_token": tokens["refresh_token"]}
    assert service.call("POST", "/sessions/refresh", json=renewal).status_code == 401
    for headers in (later_token, {"Authorization": f"Bearer {tokens['access_token']}"}):
        assert service.call("GET", "/volunteers/me", headers=headers).status_code == 401
    assert service.call("GET", "/volunteers", headers=service.sign_in(phone)).status_code == 200


def test_links_codes_and_kiosks_end_in_both_services(service, back_up):
    key = service.person("volunteer")["_id"]
    links = WeChatLinks(service.store.database)
    service.store.transaction(lambda s: links.link(key, "account", "his", service.clock.now, s))
    backup = back_up()
    backup.others["kiosks"].insert_one({"_id": "hall", "token_hash": "stolen"})
    assert service.call("DELETE", "/sessions", "volunteer").status_code < 300
    lost_generation = service.person("volunteer")["generation"]
    backup.go_back()
    generation = service.person("volunteer")["generation"]
    assert Generations(backup.others).get(key) == generation > lost_generation
    assert links.find(key) is None
    assert backup.others["kiosks"].find_one("hall")["revoked_at"]
    published = [event["data"] for event in service.events() if event["subject"] == key]
    assert any(data.get("generation") == generation for data in published)
    assert any(data.get("open_id", "") is None for data in published)


def test_a_replaced_password_never_works_again(service, back_up):
    phone = service.person("volunteer")["phone"]
    backup = back_up()
    change_password(service, "volunteer")
    backup.go_back(runs_job=False)
    assert sign_in(service, phone).status_code == 401
    repeat_later_endings(context=service.context)
    assert sign_in(service, phone).status_code == 401
    assert sign_in(service, phone, NEW_PASSWORD).status_code == 201


def test_a_replaced_phone_and_a_removed_role_stay_so(service, back_up):
    backup = back_up()
    path = f"/volunteers/{service.person('volunteer')['_id']}"
    change = service.call("PATCH", path, "administrator", json={"phone": "13905750099"})
    assert change.status_code == 200
    remove_roles(service, "organiser")
    backup.go_back()
    assert service.person("volunteer")["phone"] == "+8613905750099"
    assert service.person("volunteer")["unconfirmed"][0]["step"] == "phone"
    assert service.person("organiser")["grants"] == []
    assert sign_in(service, service.person("organiser")["phone"]).status_code == 201


def test_a_team_leader_who_stepped_down_stays_so(service, back_up):
    former, staying = (service.person(role)["_id"] for role in ("volunteer", "organiser"))
    body = {"name": "巾帼队", "organisation_id": service.person("volunteer")["organisation_id"]}
    team = service.call("POST", "/teams", "root", json=body | {"leader_ids": [former, staying]})
    team_id = team.json["team_id"]
    backup = back_up()
    service.call("PATCH", f"/teams/{team_id}", "root", json={"leader_ids": [staying]})
    backup.go_back()
    assert service.store.teams.get(team_id)["leader_ids"] == [staying]
    assert sign_in(service, service.person("volunteer")["phone"]).status_code == 201


@pytest.mark.parametrize("step", ["suspended", "left"])
def test_a_suspension_or_leaving_stays(service, back_up, step):
    backup = back_up()
    actor = build_identity(service.person("administrator"))
    key = service.person("organiser")["_id"]
    change_status(key, step, reason="Moved", actor=actor, context=service.context)
    backup.go_back()
    assert service.person("organiser")["status"] == step


def test_a_deleted_account_is_deleted_again(service, back_up):
    person = service.person("volunteer")
    backup = back_up()
    deletion = service.call(
        "POST", "/volunteers/me/erasure", "volunteer", json={"password": PASSWORD}
    )
    assert deletion.status_code < 300
    backup.go_back()
    assert service.person("volunteer")["closed"] == "erased"
    assert service.person("volunteer")["name"] != person["name"]
    assert "volunteers.erasure_requested" in [event["type"] for event in service.events()]


def test_the_last_administrator_keeps_her_role_but_no_password(service, back_up):
    person = service.person("root")
    backup = back_up()
    successor = {"_id": service.person("volunteer")["_id"]}
    service.store.people.collection.update_one(successor, {"$set": {"grants": person["grants"]}})
    remove_roles(service, "root")
    backup.go_back()
    assert service.person("root")["grants"] == person["grants"]
    assert service.person("volunteer")["grants"] == []
    assert sign_in(service, person["phone"]).status_code == 401


@pytest.mark.parametrize("later", ["of another office", "of data that had gone back further"])
def test_a_backup_that_does_not_continue_this_one_is_ignored(service, back_up, later):
    backup = back_up()
    change_password(service, "volunteer")
    if later == "of another office":
        backup.go_back(secrets={"BACKUP_KEYS": f"1:{new_key()}"})
    else:
        restore_hold.start(service.store.database, "r1", backup.at - timedelta(days=1))
        backup.go_back()
    assert sign_in(service, service.person("volunteer")["phone"]).status_code == 201
