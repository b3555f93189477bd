"""The health checks warn about an embedded server that is out of support or lacks a fix.

The embedded servers are those that Kindhours installs and runs itself. ``examine(versions, today)``
is the check behind `kindhours doctor`; it returns None if all is well, or (status, text in both
languages). run.json marks a folder as a local installation.
"""

import re
from datetime import date

from deploy.health.support import examine, find_remedy, installed_versions
from deploy.local import programs


def test_doctor_warns_once_the_embedded_broker_is_out_of_support():
    versions = {"rabbitmq-server": (4, 2, 5)}
    assert examine(versions, date(2026, 7, 31)) is None
    status, text = examine(versions, date(2026, 8, 1))
    assert status == "warning"
    assert "rabbitmq-server 4.2.5 is out of support" in text.en
    assert "kindhours upgrade" in text.en


def test_doctor_warns_of_an_nginx_without_the_known_fixes():
    today = date(2026, 8, 1)
    assert "nginx 1.28.3 is out of support" in examine({"nginx": (1, 28, 3)}, today)[1].en
    assert "nginx 1.31.1 lacks published" in examine({"nginx": (1, 31, 1)}, today)[1].en
    assert examine({"nginx": (1, 31, 10)}, today) is None


def test_only_the_servers_of_a_local_installation_are_examined(tmp_path):
    programs.folder("nginx")
    assert installed_versions(tmp_path) == {}
    (tmp_path / "run.json").touch()
    versions = installed_versions(tmp_path)
    assert "{}.{}".format(*versions["nginx"]) == programs.VERSIONS["nginx"]
    assert "rabbitmq-server" not in versions


def test_doctor_knows_the_security_releases_of_mongodb():
    today = date(2026, 8, 1)
    assert "mongodb 8.0.31 lacks published" in examine({"mongodb": (8, 0, 31)}, today)[1].en
    assert examine({"mongodb": (8, 0, 32)}, today) is None


def test_a_clone_is_not_sent_to_the_upgrade_command_that_refuses_it():
    remedy = find_remedy().en
    assert "kindhours upgrade" not in remedy
    assert programs.folder("nginx").is_relative_to(re.search(r"delete (\S+)", remedy)[1])
