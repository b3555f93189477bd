"""E-mail over SMTP."""

import smtplib
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from email.headerregistry import Address
from email.message import EmailMessage
from email.utils import format_datetime

from services.notifications.domain.deliveries import Letter
from services.notifications.domain.troubles import (
    PasswordWrong,
)
from services.notifications.senders import Refused, ServerDown
from services.notifications.senders.mail_errors import message_error, server_error
from services.notifications.settings import Mail


class MailLine:
    """An open connection to the mail server."""

    def __init__(self, smtp: smtplib.SMTP, sender: Address) -> None:
        self._smtp = smtp
        self._sender = sender

    def send(self, letter: Letter) -> None:
        """Raises Refused, NotNow, or ServerDown (then nobody knows whether it arrived)."""
        message = _message(letter, self._sender)
        try:
            self._smtp.send_message(message)
        except smtplib.SMTPRecipientsRefused as trouble:
            ((code, reason),) = trouble.recipients.values()
            raise message_error(code, reason) from trouble
        except smtplib.SMTPDataError as trouble:
            raise message_error(trouble.smtp_code, trouble.smtp_error) from trouble
        except smtplib.SMTPNotSupportedError as trouble:
            raise Refused(str(trouble)) from trouble
        except (smtplib.SMTPException, OSError) as trouble:
            # A refused sender is here too: all our mail has the same, so it is our settings' fault.
            raise server_error(trouble) from trouble


class Post:
    """The way to the mail server."""

    def __init__(self, mail: Mail) -> None:
        self._mail = mail
        self._sender = Address("爱心计时 Kindhours", addr_spec=mail.sender)

    @contextmanager
    def line(self) -> Iterator[MailLine]:
        """Connect and sign in. Raises ServerDown."""
        try:
            smtp = self._connect()
        except (smtplib.SMTPException, OSError) as trouble:
            raise server_error(trouble) from trouble
        try:
            yield MailLine(smtp, self._sender)
        finally:
            with suppress(smtplib.SMTPException, OSError):
                smtp.quit()

    def _connect(self) -> smtplib.SMTP:
        mail, known = self._mail, ssl.create_default_context()
        if mail.security == "tls":
            smtp: smtplib.SMTP = smtplib.SMTP_SSL(
                mail.host, mail.port, timeout=mail.timeout_seconds, context=known
            )
        else:
            smtp = smtplib.SMTP(mail.host, mail.port, timeout=mail.timeout_seconds)
        try:
            if mail.security == "starttls":
                smtp.starttls(context=known)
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


def _message(letter: Letter, sender: Address) -> EmailMessage:
    message = EmailMessage()
    try:
        message["To"] = Address(addr_spec=letter.to)
    except ValueError as trouble:
        raise Refused(f"not an address: {trouble}"[:300]) from trouble
    message["From"] = sender
    message["Subject"] = letter.subject
    message["Date"] = format_datetime(letter.at)
    message["Message-ID"] = f"<{letter.id}@{sender.domain}>"
    message["Auto-Submitted"] = "auto-generated"
    message.set_content(letter.body)
    return message
