"""``end_stalls.erl`` ends an ignored transfer on each known RabbitMQ, and reports any other.

A module stands in for Ra, the queues' consensus library, and reports the status under test.
"""

import os
import subprocess

import pytest

from deploy.local import programs
from deploy.local.service_environment import ROOT

RA = """\
-module(ra).
-export([member_overview/1, key_metrics/1, trigger_election/1]).
member_overview(Leader) ->
    {ok, #{cluster => #{behind => #{status => persistent_term:get(status)}}}, Leader}.
key_metrics(behind) -> #{state => follower}.
trigger_election(behind) -> ok.
"""
WATCH = """
{ok, ra} = c:c(ra),
ets:insert(ets:new(ra_state, [named_table]), {credits, leader, voter}),
{Sender, Monitor} = spawn_monitor(timer, sleep, [infinity]),
persistent_term:put(status, STATUS),
ok = file:eval("end_stalls.erl"),
receive {'DOWN', Monitor, _, _, _} -> io:put_chars("transfer ended") after 3000 -> ok end,
logger_std_h:filesync(default),
halt().
"""


@pytest.mark.parametrize(
    ("status", "is_ended", "reports"),
    [
        ("{sending_snapshot, Sender}", True, 0),
        ("{sending_snapshot, Sender, 1}", True, 0),
        ("normal", False, 0),
        ("{sending_snapshot, #{sender => Sender}}", False, 1),
    ],
)
def test_each_form_of_a_status(tmp_path, status, is_ended, reports):
    script = (ROOT / "deploy/rabbitmq/end_stalls.erl").read_text()
    (tmp_path / "end_stalls.erl").write_text(script.replace("= 3000.", "= 50."))
    (tmp_path / "ra.erl").write_text(RA)
    path = f"{programs.folder('rabbitmq-server') / 'bin'}:{os.environ['PATH']}"
    command = ["erl", "-noshell", "-eval", WATCH.replace("STATUS", status)]
    output = subprocess.check_output(
        command, cwd=tmp_path, env=os.environ | {"PATH": path}, text=True
    )
    assert ("transfer ended" in output) is is_ended
    assert output.count("does not know this RabbitMQ") == reports
