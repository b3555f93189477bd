"""Classify SMTP failures: pause all mail, retry one mail, or give it up.

The reply code is not enough. QQ, 163 and Gmail report temporary limits with permanent (5xx) codes.
"""

import re
import smtplib
import socket
import ssl

from services.notifications.domain.refusals import NotTaken
from services.notifications.domain.sending_errors import (
    CertificateUnknown,
    HostUnknown,
    NoAnswer,
    PasswordWrong,
    PortClosed,
    QuotaReached,
    SenderRefused,
    WrongSecurity,
)
from services.notifications.senders import Refused, ServerDown, TemporaryFailure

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


def server_error(error: Exception) -> ServerDown:
    """Explain a failure that would affect every mail."""
    error_type = next(error_type for kind, error_type in _EXPLANATIONS if isinstance(error, kind))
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
