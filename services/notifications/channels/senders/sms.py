"""Send SMS through the Tencent Cloud SDK (the ``sms`` extra).

Chinese carriers deliver only approved templates, identified by number. One template announces a new
message, one an alert, and one carries a reset code.
https://cloud.tencent.com/document/api/382/55981
https://cloud.tencent.com/document/api/382/55976

The exception decides what the worker does. ``Refused`` ends this message, ``TemporaryFailure``
(including ``TooSoon`` and ``DailyLimitReached``) retries it, and ``ServerDown`` also pauses other
notices or codes. Its ``user_error`` is the explanation for an administrator. ``NoWayOut`` means
that the outgoing proxy or an untrusted certificate stopped the request, and ``NotTaken`` is any
other rejection.
"""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta

import requests

from services.notifications.channels.domain.configuration import (
    ApplicationWrong,
    KeysWrong,
    NoAnswer,
    NothingLeft,
    NotTaken,
    NoWayOut,
    SignatureWrong,
    TemplateWrong,
)
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.domain.sms_reports import CarrierReport
from services.notifications.channels.senders import (
    DailyLimitReached,
    Refused,
    ServerDown,
    TemporaryFailure,
    TooSoon,
    no_way_out,
)
from services.notifications.settings import Sms
from shared.json_types import JsonDict
from shared.outgoing import http

_REGION = "ap-guangzhou"
_SUCCESS = "Ok"
# Permanent errors for one phone number. Account, settings and server errors would affect the next
# message too.
_PERMANENT_ERRORS = frozenset(
    {
        "FailedOperation.PhoneNumberInBlacklist",
        "FailedOperation.PhoneNumberParseFail",
        "InvalidParameterValue.IncorrectPhoneNumber",
        "UnsupportedOperation.ChineseMainlandTemplateToGlobalPhone",
        "UnsupportedOperation.GlobalTemplateToChineseMainlandPhone",
        "UnsupportedOperation.UnsupportedRegion",
    }
)
_EXPLANATIONS = {
    "AuthFailure": KeysWrong,
    "ClientNetworkError": NoAnswer,
    "FailedOperation.InsufficientBalance": NothingLeft,
    "FailedOperation.Signature": SignatureWrong,
    "FailedOperation.Template": TemplateWrong,
    "InvalidParameterValue.SdkAppIdNotExist": ApplicationWrong,
    "InvalidParameterValue.TemplateParameter": TemplateWrong,
    "UnauthorizedOperation.SmsSdkAppId": ApplicationWrong,
    "UnauthorizedOperation.RequestPermission": KeysWrong,
}
"""The error to show to the administrator, by error code prefix."""
_TEMPORARY_ERRORS = ("LimitExceeded.PhoneNumber", "LimitExceeded.DeliveryFrequencyLimit")
_DAILY_LIMITS = (
    "LimitExceeded.PhoneNumberDailyLimit",
    "LimitExceeded.PhoneNumberSameContentDailyLimit",
)
_NO_REPORTS = ("AuthFailure", "UnauthorizedOperation", "UnsupportedOperation", "InvalidAction")
"""The prefixes of the errors that mean that this account cannot have reports."""
_MAX_REPORTS = 100
_CLOCK_MARGIN = timedelta(minutes=10)  # the provider accepts clocks that differ by five
_PHONE = re.compile(r"\d{7,}")


class SmsSender:
    """The SMS sender. It acts as its own connection, since each message is one request."""

    def __init__(self, sms: Sms) -> None:
        try:
            from tencentcloud.common.credential import Credential
            from tencentcloud.common.profile.client_profile import ClientProfile
            from tencentcloud.common.profile.http_profile import HttpProfile
            from tencentcloud.sms.v20210111.sms_client import SmsClient
        except ImportError as missing:
            raise ImportError(
                "SMS_APP_ID is set, but the Tencent Cloud SDK is missing: install "
                "kindhours[sms], or run `uv sync --extra sms`"
            ) from missing
        scheme, _, host = sms.address.rpartition("://")
        profile = HttpProfile(scheme or "https", host, reqTimeout=sms.timeout_seconds)
        credential = Credential(sms.secret_id, sms.secret_key)
        self._client = SmsClient(credential, _REGION, ClientProfile(httpProfile=profile))
        # The library has no option for a session, and reads the proxy settings in its own way.
        transport = self._client.request.conn
        transport._session = http.session()
        transport.proxy = None
        transport.certification = True
        # It would repost phone and code to the new address.
        transport._session.hooks["response"].append(_refuse_redirect)
        self._sms = sms

    @contextmanager
    def connect(self) -> Iterator["SmsSender"]:
        """Yield the sender itself; there is no connection to open."""
        yield self

    def send(self, outgoing: OutgoingMessage) -> str:
        """Submit an SMS and return its serial number.

        Raises Refused, TemporaryFailure or ServerDown with only the provider's error code, because
        its error text may contain the phone number.
        """
        if outgoing.is_alert and self._sms.alert_template:
            try:
                return self._send(outgoing, self._sms.alert_template)
            except ServerDown as error:  # a rejected template must not silence an alert
                if error.user_error in (NoAnswer, NoWayOut):  # a second call doubles the wait
                    raise
        template = self._sms.code_template if outgoing.code else self._sms.template
        return self._send(outgoing, template)

    def _send(self, outgoing: OutgoingMessage, template: str) -> str:
        params = {
            "PhoneNumberSet": [outgoing.to],
            "SmsSdkAppId": self._sms.app_id,
            "SignName": self._sms.sign,
            "TemplateId": template,
            "TemplateParamSet": [outgoing.code] if outgoing.code else [],
            "SessionContext": outgoing.id,
        }
        with _translating_errors(_classify_error):
            (status,) = self._call("SendSms", params)["SendStatusSet"]
            code = str(status["Code"])
            serial = str(status.get("SerialNo") or "")
        if code != _SUCCESS:
            raise _classify_error(code)
        return serial

    def pull_reports(self, to: str, since: datetime) -> list[CarrierReport]:
        """List a number's reports. Raises Refused if the account may not, else ServerDown.

        Unlike ``PullSmsSendStatus``, this action needs no activation and consumes nothing.
        """
        params = {
            "PhoneNumber": to,
            "SmsSdkAppId": self._sms.app_id,
            "BeginTime": int((since - _CLOCK_MARGIN).timestamp()),
            "Offset": 0,
            "Limit": _MAX_REPORTS,
        }
        with _translating_errors(_classify_report_error):
            rows = self._call("PullSmsSendStatusByPhoneNumber", params)["PullSmsSendStatusSet"]
            return [
                CarrierReport(
                    serial=str(row.get("SerialNo") or ""),
                    delivery_id=str(row.get("SessionContext") or ""),
                    is_delivered=row["ReportStatus"] == "SUCCESS",
                    description=_PHONE.sub("…", str(row.get("Description") or ""))[:100],
                )
                for row in rows or ()
                if row.get("ReportStatus") in ("SUCCESS", "FAIL") and row.get("PhoneNumber") == to
            ]

    def _call(self, action: str, params: JsonDict) -> JsonDict:
        response: JsonDict = json.loads(self._client.call(action, params))["Response"]
        return response


@contextmanager
def _translating_errors(classify: Callable[[str], Exception]) -> Iterator[None]:
    """Turn the failures of a call, and of reading its response, into the senders' exceptions."""
    from tencentcloud.common.exception import TencentCloudSDKException

    try:
        yield
    except TencentCloudSDKException as cause:
        if isinstance(cause.__context__, ServerDown):  # the library wraps every exception
            raise cause.__context__ from None
        raise no_way_out(cause) or classify(str(cause.get_code())) from None
    except requests.RequestException as error:  # while the response body is read
        raise ServerDown(type(error).__name__, NoAnswer) from error
    except (ValueError, KeyError, TypeError, AttributeError) as cause:
        raise ServerDown("unexpected response format") from cause


def _classify_report_error(code: str) -> Exception:
    return Refused(code) if code.startswith(_NO_REPORTS) else ServerDown(code)


def _refuse_redirect(response: requests.Response, **_: object) -> None:
    if response.is_redirect:
        response.close()
        raise ServerDown(f"HTTP {response.status_code}: redirects are not followed")


def _classify_error(code: str) -> Exception:
    """Map the provider's error code to an exception.

    The exact codes come first, because the prefixes in ``_TEMPORARY_ERRORS`` match them too.
    """
    if code in _PERMANENT_ERRORS:
        return Refused(code)
    if code == "LimitExceeded.PhoneNumberThirtySecondLimit":
        return TooSoon(code)
    if code in _DAILY_LIMITS:
        return DailyLimitReached(code)
    if code.startswith(_TEMPORARY_ERRORS):
        return TemporaryFailure(code)
    matches = (
        error_type for prefix, error_type in _EXPLANATIONS.items() if code.startswith(prefix)
    )
    return ServerDown(code, next(matches, NotTaken))
