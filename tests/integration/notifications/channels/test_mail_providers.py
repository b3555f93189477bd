"""QQ and 163 mail: temporary limits reported as 5xx, and a hang-up after a wrong password.

``provider`` is a scripted SMTP server. Once it has accepted ``allowance`` mails (0 by default), it
replies with ``refusal`` at the SMTP step ``stage``, and disconnects if ``hangs_up`` is set.
``mail_service.send()`` runs the sending job once, and ``states()`` maps each recipient to her
email's state. These providers need an authorisation code (授权码) in place of the password.
"""

from dataclasses import replace
from socketserver import StreamRequestHandler, ThreadingTCPServer
from threading import Thread

import pytest

from services.notifications.channels.senders import ServerDown
from services.notifications.channels.senders.mail import SmtpSender
from services.notifications.settings import Mail
from tests.integration.notifications.channels.mail_tls_helpers import EMAIL_MESSAGE

USUAL = {
    "CONNECT": "220 ready",
    "EHLO": "250-hello\r\n250 AUTH LOGIN PLAIN",
    "AUTH": "235 accepted",
    "DATA": "354 go on",
}


class Provider(StreamRequestHandler):
    """Accepts ``server.allowance`` mails, then gives ``server.refusal`` at ``server.stage``."""

    def handle(self):
        server, stage = self.server, "CONNECT"
        while stage:
            refused = stage == server.stage and server.accepted >= server.allowance
            server.refused += refused
            server.accepted += stage == "BODY" and not refused
            if reply := server.refusal if refused else USUAL.get(stage, "250 OK"):
                self.wfile.write(f"{reply}\r\n".encode("gbk"))
            if refused and server.hangs_up:
                return
            if stage == "DATA" and not refused:
                while self.rfile.readline() not in (b".\r\n", b""):
                    pass
                stage = "BODY"
            else:
                stage = self.rfile.readline()[:4].decode().upper()


@pytest.fixture
def provider():
    with ThreadingTCPServer(("127.0.0.1", 0), Provider) as server:
        server.accepted = server.refused = server.allowance = 0
        server.hangs_up, server.daemon_threads = True, True
        server.mail = Mail(*server.server_address, "h@example.org", "h", "secret", "none", 10)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


def queue_mails(mail_service, provider, count):
    mail_service.send_context = replace(mail_service.send_context, sender=SmtpSender(provider.mail))
    people = [f"v{number}" for number in range(count)]
    for person in people:
        mail_service.add_recipient(person)
    mail_service.credit_hours(*people)


def explanation(mail, language):
    """Send an email that must fail, and return the explanation shown to the administrator."""
    with pytest.raises(ServerDown) as down, SmtpSender(mail).connect() as connection:
        connection.send(EMAIL_MESSAGE)
    return down.value.user_error(reason=str(down.value)).text(language)


def test_sixty_mails_pass_a_quota_of_ten_each_exactly_once(mail_service, provider):
    provider.stage, provider.refusal = "BODY", "550 Sender frequency limited"
    provider.hangs_up = False
    queue_mails(mail_service, provider, 60)
    for _ in range(6):
        provider.allowance += 10
        mail_service.send()
        mail_service.clock.advance(hours=1)
    assert list(mail_service.states().values()) == ["sent"] * 60
    assert provider.accepted == 60
    assert provider.refused == 5, "sending pauses at the first refusal"


@pytest.mark.parametrize(
    ("stage", "refusal"),
    [
        ("CONNECT", "554 HL:IFQ 163 smtp1"),
        ("MAIL", "550 MI:STC 163 smtp1"),
        ("MAIL", "550 Connection frequency limited"),
        ("RCPT", "550 RP:QRC 163 smtp1"),
        ("RCPT", "550 RP:TRC 163 smtp1"),
        ("DATA", "550 5.4.5 Daily sending quota exceeded"),
        ("BODY", "550 Too many attempts. Unable to send. Try again later"),
        ("BODY", "550 发信频率超过限制"),
    ],
)
def test_a_quota_is_recognised_at_every_stage(provider, stage, refusal):
    provider.stage, provider.refusal = stage, refusal
    message = explanation(provider.mail, "en")
    assert "sending limit" in message
    assert refusal in message


@pytest.mark.parametrize(
    ("refusal", "state"),
    [
        ("550 Mailbox unavailable or access denied", "waiting"),
        ("552 5.2.2 Mailbox full", "waiting"),
        ("550 Mailbox not found", "refused"),
        ("550 User not found: <temporary.quota@example.org>", "refused"),
        ("552 Requested mail action aborted: exceeded mailsize limit", "refused"),
        ("554 DT:SPM 163 smtp1", "refused"),
    ],
)
def test_a_refusal_of_one_mail_pauses_nothing(mail_service, provider, refusal, state):
    provider.stage, provider.refusal, provider.hangs_up = "RCPT", refusal, False
    queue_mails(mail_service, provider, 2)
    mail_service.send()
    assert (list(mail_service.states().values()), provider.refused) == ([state, state], 2)


@pytest.mark.parametrize("hangs_up", [True, False])
@pytest.mark.parametrize("language", ["zh", "en"])
def test_a_wrong_password_gives_the_authorisation_code_hint(provider, hangs_up, language):
    provider.stage, provider.hangs_up = "AUTH", hangs_up
    provider.refusal = "535 Login fail. Password is incorrect, or login frequency limited"
    assert "授权码" in explanation(provider.mail, language)


@pytest.mark.parametrize(("stage", "hangs_up"), [("EHLO", True), ("AUTH", False)])
def test_a_silent_server_is_not_a_wrong_password(provider, stage, hangs_up):
    provider.stage, provider.refusal, provider.hangs_up = stage, "", hangs_up
    assert "did not respond" in explanation(replace(provider.mail, timeout_seconds=0.3), "en")
