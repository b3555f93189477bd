"""A slow name look-up stops neither a worker nor its other look-ups.

The program imports the worker's entry point over a resolver that, like the system's, blocks its
whole thread. Names under ``slow.test`` fail only after the alert has been sent, so the order of
events decides, not their duration. No name server is asked.
"""

import os
import subprocess
import sys

import pytest

from tests.integration.notifications.vendors import vendors

_PROGRAM = """
import _thread, socket, sys

started, order, gate = [], [], _thread.allocate_lock()
gate.acquire()

def blocking(function):
    def resolve(host, *arguments, **options):
        if not host.endswith("slow.test"):
            return function(host.replace("sms.test", "127.0.0.1"), *arguments, **options)
        started.append(host)
        if gate.acquire(timeout=20):  # only a stopped worker waits this long
            gate.release()
        else:
            sys.exit(f"the look-up of {host} held up the alert")
        order.append("look-up failed")
        raise socket.gaierror(socket.EAI_AGAIN, "no answer")
    return resolve

for name in ("getaddrinfo", "gethostbyaddr", "gethostbyname"):
    setattr(socket, name, blocking(getattr(socket, name)))

import shared.background.worker

import threading, time
from contextlib import suppress
from datetime import UTC, datetime
import kombu, pymongo, requests
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.senders.factory import create_sender
from services.notifications.channels.senders.wechat import WeChatClient
from services.notifications.settings import Group, Mail, Sms, WeChat
from services.notifications.webhooks.senders import resolve_host

def send(config):
    with create_sender(config).connect() as connection:
        at = datetime(2027, 3, 1, tzinfo=UTC)
        connection.send(OutgoingMessage("m1", "+8613800138000", "", "", at, is_alert=True))

def sms(address):
    return Sms("our-id", "our-secret", "1", "sign", "1", address, 30)

def attempt(client, host):
    with suppress(Exception):
        client(host)

clients = [
    lambda host: send(Mail(host, 25, "a@example.org", "", "", "none", 30)),
    lambda host: send(sms(f"http://{host}")),
    lambda host: send(Group("key", f"http://{host}", "zh")),
    lambda host: WeChatClient(WeChat("", "", "", "", {}, f"http://{host}", 30)).identify("code"),
    lambda host: requests.post(f"http://{host}"),  # as the trace exporter does
    lambda host: pymongo.MongoClient(host, serverSelectionTimeoutMS=100).admin.command("ping"),
    lambda host: kombu.Connection(f"amqp://{host}").connect(),
    socket.getfqdn,  # smtplib calls these two for its greeting
    socket.gethostbyname,
    *[resolve_host] * 60,  # webhooks: more than a thread pool would hold
]
hosts = [f"host{index}.slow.test" for index in range(len(clients))]
for pair in zip(clients, hosts):
    threading.Thread(target=attempt, args=pair, daemon=True).start()
while {*hosts} - {*started}:
    time.sleep(0.01)
send(sms(f"http://sms.test:{sys.argv[1]}"))
order.append("alert sent")
gate.release()
try:
    resolve_host("slow.test")
except socket.gaierror as error:
    print(order[0], error.strerror, sep=", ")
"""


@pytest.mark.system
@pytest.mark.parametrize("no_green_dns", ["yes", "no"])
def test_alert_leaves_while_every_other_client_waits_for_its_lookup(no_green_dns: str) -> None:
    environment = os.environ | {"EVENTLET_NO_GREENDNS": no_green_dns, "no_proxy": "*"}
    with vendors() as vendor:
        command = [sys.executable, "-c", _PROGRAM, str(vendor.port)]
        result = subprocess.run(
            command, env=environment, capture_output=True, text=True, timeout=90, check=False
        )
    assert result.stdout.splitlines()[-1:] == ["alert sent, no answer"], result.stderr
    assert len(vendor.texts) == 1
