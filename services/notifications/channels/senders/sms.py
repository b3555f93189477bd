"""Send SMS through the Tencent Cloud SDK (the ``sms`` extra).

Chinese carriers deliver only approved templates, identified by number. One template announces a new
message, one an alert, and one carries a reset code.
https://cloud.tencent.com/document/api/382/55981
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager

import requests

from services.notifications.channels.domain.configuration import (
    ApplicationWrong,
    KeysWrong,
    NoAnswer,
    NothingLeft,
    NotTaken,
    SignatureWrong,
    TemplateWrong,
)
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.senders import Refused, ServerDown, TemporaryFailure, TooSoon
from services.notifications.settings import Sms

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
        # The library has no option for this, and would repost phone and code to the new address.
        self._client.request.conn._session.hooks["response"].append(_refuse_redirect)
        self._sms = sms

    @contextmanager
    def connect(self) -> Iterator["SmsSender"]:
        """Yield the sender itself; there is no connection to open."""
        yield self

    def send(self, outgoing: OutgoingMessage) -> None:
        """Send an SMS.

        Raises Refused, TemporaryFailure or ServerDown with only the provider's error code, because
        its error text may contain the phone number.
        """
        if outgoing.is_alert and self._sms.alert_template:
            try:
                return self._send(outgoing, self._sms.alert_template)
            except ServerDown as error:  # a rejected template must not silence an alert
                if error.user_error is NoAnswer:  # a second call would only double the wait
                    raise
        template = self._sms.code_template if outgoing.code else self._sms.template
        return self._send(outgoing, template)

    def _send(self, outgoing: OutgoingMessage, template: str) -> None:
        from tencentcloud.common.exception import TencentCloudSDKException

        params = {
            "PhoneNumberSet": [outgoing.to],
            "SmsSdkAppId": self._sms.app_id,
            "SignName": self._sms.sign,
            "TemplateId": template,
            "TemplateParamSet": [outgoing.code] if outgoing.code else [],
            "SessionContext": outgoing.id,
        }
        try:
            response = json.loads(self._client.call("SendSms", params))
            (status,) = response["Response"]["SendStatusSet"]
            code = str(status["Code"])
        except TencentCloudSDKException as cause:
            if isinstance(cause.__context__, ServerDown):  # the library wraps every exception
                raise cause.__context__ from None
            code = str(cause.get_code())
        except requests.RequestException as error:  # while the response body is read
            raise ServerDown(type(error).__name__, NoAnswer) from error
        except (ValueError, KeyError, TypeError) as cause:
            raise ServerDown("unexpected response format") from cause
        if code != _SUCCESS:
            raise _classify_error(code)


def _refuse_redirect(response: requests.Response, **_: object) -> None:
    if response.is_redirect:
        response.close()
        raise ServerDown(f"HTTP {response.status_code}: redirects are not followed")


def _classify_error(code: str) -> Exception:
    """Map the provider's error code to an exception."""
    if code in _PERMANENT_ERRORS:
        return Refused(code)
    if code == "LimitExceeded.PhoneNumberThirtySecondLimit":
        return TooSoon(code)
    if code.startswith(_TEMPORARY_ERRORS):
        return TemporaryFailure(code)
    matches = (
        error_type for prefix, error_type in _EXPLANATIONS.items() if code.startswith(prefix)
    )
    return ServerDown(code, next(matches, NotTaken))
