"""Send email over SMTP."""

import smtplib
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from email.headerregistry import Address
from email.message import EmailMessage
from email.utils import format_datetime

from services.notifications.domain.deliveries import OutgoingMessage
from services.notifications.domain.sending_errors import (
    PasswordWrong,
)
from services.notifications.senders import Refused, ServerDown
from services.notifications.senders.mail_errors import message_error, server_error
from services.notifications.settings import Mail


class SmtpConnection:
    """An open connection to the mail server."""

    def __init__(self, smtp: smtplib.SMTP, sender: Address) -> None:
        self._smtp = smtp
        self._sender = sender

    def send(self, outgoing: OutgoingMessage) -> None:
        """Send an email. Raises Refused, TemporaryFailure or ServerDown (outcome unknown)."""
        message = _build_email(outgoing, self._sender)
        try:
            self._smtp.send_message(message)
        except smtplib.SMTPRecipientsRefused as error:
            ((code, reason),) = error.recipients.values()
            raise message_error(code, reason) from error
        except smtplib.SMTPDataError as error:
            raise message_error(error.smtp_code, error.smtp_error) from error
        except smtplib.SMTPNotSupportedError as error:
            raise Refused(str(error)) from error
        except (smtplib.SMTPException, OSError) as error:
            # Includes a rejected sender, which is a settings error that affects every email.
            raise server_error(error) from error


class SmtpSender:
    """The SMTP sender."""

    def __init__(self, mail: Mail) -> None:
        self._mail = mail
        self._sender = Address("爱心计时 Kindhours", addr_spec=mail.sender)

    @contextmanager
    def connect(self) -> Iterator[SmtpConnection]:
        """Connect and sign in. Raises ServerDown."""
        try:
            smtp = self._connect()
        except (smtplib.SMTPException, OSError) as error:
            raise server_error(error) from error
        try:
            yield SmtpConnection(smtp, self._sender)
        finally:
            with suppress(smtplib.SMTPException, OSError):
                smtp.quit()

    def _connect(self) -> smtplib.SMTP:
        mail, tls_context = self._mail, ssl.create_default_context()
        if mail.security == "tls":
            smtp: smtplib.SMTP = smtplib.SMTP_SSL(
                mail.host, mail.port, timeout=mail.timeout_seconds, context=tls_context
            )
        else:
            smtp = smtplib.SMTP(mail.host, mail.port, timeout=mail.timeout_seconds)
        try:
            if mail.security == "starttls":
                smtp.starttls(context=tls_context)
            if mail.user:
                _log_in(smtp, mail)
        except BaseException:
            smtp.close()
            raise
        return smtp


def _log_in(smtp: smtplib.SMTP, mail: Mail) -> None:
    """Authenticate, treating a hang-up as a rejected password.

    QQ closes the connection after its 535 reply. smtplib then tries the next mechanism and
    reports only the closed connection.
    """
    smtp.ehlo_or_helo_if_needed()
    try:
        smtp.login(mail.user, mail.password)
    except smtplib.SMTPServerDisconnected as error:
        if isinstance(error.__context__, TimeoutError):
            raise
        raise ServerDown("the server hung up during authentication", PasswordWrong) from error


def _build_email(outgoing: OutgoingMessage, sender: Address) -> EmailMessage:
    message = EmailMessage()
    try:
        message["To"] = Address(addr_spec=outgoing.to)
    except ValueError as error:
        raise Refused(f"not an address: {error}"[:300]) from error
    message["From"] = sender
    message["Subject"] = outgoing.subject
    message["Date"] = format_datetime(outgoing.at)
    message["Message-ID"] = f"<{outgoing.id}@{sender.domain}>"
    message["Auto-Submitted"] = "auto-generated"
    message.set_content(outgoing.body)
    return message
