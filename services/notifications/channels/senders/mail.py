"""Send email over SMTP and classify its failures.

The reply code is not enough. QQ, 163 and Gmail report temporary limits with permanent (5xx) codes.
"""

import re
import smtplib
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from email.headerregistry import Address
from email.message import EmailMessage
from email.utils import format_datetime

from services.notifications.channels.domain.configuration import (
    CertificateUnknown,
    HostUnknown,
    NoAnswer,
    NotTaken,
    PasswordWrong,
    PortClosed,
    QuotaReached,
    SenderRefused,
    WrongSecurity,
)
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.senders import (
    Refused,
    ServerDown,
    TemporaryFailure,
    no_way_out,
)
from services.notifications.settings import Mail
from shared.outgoing.authorities import tls_context
from shared.outgoing.smtp import Smtp

_SERVICE_CLOSING = 421
# Subclasses come before their base classes.
_EXPLANATIONS: tuple[tuple[type[Exception], type[NotTaken]], ...] = (
    (smtplib.SMTPAuthenticationError, PasswordWrong),
    (smtplib.SMTPSenderRefused, SenderRefused),
    (smtplib.SMTPNotSupportedError, WrongSecurity),
    (smtplib.SMTPServerDisconnected, NoAnswer),
    (socket.gaierror, HostUnknown),
    (ConnectionRefusedError, PortClosed),
    (ssl.SSLCertVerificationError, CertificateUnknown),
    (ssl.SSLError, WrongSecurity),
    (smtplib.SMTPException, NotTaken),
    (OSError, NoAnswer),
)
_SENDER_LIMIT = re.compile(
    # 163 and 126 give only an abbreviation.
    r"\b(HL:(ICC|IFC|IFQ|IHU|ITC|MEP|REP)|MI:(CCL|CEL|DMC|SFQ|STC)|RP:(CCL|CEL|DRC|QRC|RCL|TRC))\b"
    r"|frequen(cy|t)|rate.?limit|too many (attempts|connections|e?mails|messages)"
    r"|(sending|sender|daily|hourly) (\w+ )?(quota|limit)|connection denied"
    r"|频率|频繁|发[信送]量",
    re.IGNORECASE,
)
_TEMPORARY = re.compile(
    # QQ's reply for a recipient who is getting too much mail at the moment.
    r"mailbox unavailable or access denied"
    r"|mailbox (is )?full|quota|temporar|try (again )?later|稍后|暂时",
    re.IGNORECASE,
)
_ADDRESS = re.compile(r"\S+@\S+")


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
        mail = self._mail
        smtp = Smtp(mail.host, mail.port, mail.timeout_seconds, is_tls=mail.security == "tls")
        try:
            if mail.security == "starttls":
                smtp.starttls(context=tls_context("smtp"))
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


def server_error(error: Exception) -> ServerDown:
    """Explain a failure that would affect every mail."""
    error_type = next(error_type for kind, error_type in _EXPLANATIONS if isinstance(error, kind))
    if error_type is not CertificateUnknown and (down := no_way_out(error)):
        return down
    if not isinstance(error, smtplib.SMTPResponseException):
        return ServerDown(str(error), error_type)
    reply = _reply_text(error.smtp_code, error.smtp_error)
    # QQ lists "login frequency limited" among the possible causes of any failed login.
    if error_type is not PasswordWrong and _mentions(_SENDER_LIMIT, reply):
        error_type = QuotaReached
    return ServerDown(reply, error_type)


def message_error(code: int, reason: bytes | str) -> ServerDown | TemporaryFailure | Refused:
    """Classify the refusal of a recipient or of a mail's content."""
    reply = _reply_text(code, reason)
    if _mentions(_SENDER_LIMIT, reply):
        return ServerDown(reply, QuotaReached)
    if code == _SERVICE_CLOSING:
        return ServerDown(reply)
    return TemporaryFailure(reply) if code < 500 or _mentions(_TEMPORARY, reply) else Refused(reply)


def _mentions(pattern: re.Pattern[str], reply: str) -> bool:
    """Search the reply, ignoring any e-mail address it quotes."""
    return bool(pattern.search(_ADDRESS.sub("", reply)))


def _reply_text(code: int, reason: bytes | str) -> str:
    if isinstance(reason, str):
        return f"{code} {reason}"[:300]
    try:
        return _reply_text(code, reason.decode())
    except UnicodeDecodeError:  # Chinese providers reply in GBK
        return _reply_text(code, reason.decode("gb18030", "replace"))
