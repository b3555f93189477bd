"""SMS over Tencent Cloud, by its own library (the extra ``sms``).

An operator in China delivers approved texts only, which are named by their numbers: one says no
more than that there is news, the other has a code in it. https://cloud.tencent.com/document/api/382/55981
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager

import requests

from services.notifications.domain.deliveries import Letter
from services.notifications.domain.refusals import NotTaken
from services.notifications.domain.troubles import (
    ApplicationWrong,
    KeysWrong,
    NoAnswer,
    NothingLeft,
    SignatureWrong,
    TemplateWrong,
)
from services.notifications.senders import NotNow, Refused, ServerDown
from services.notifications.settings import Sms

_REGION = "ap-guangzhou"
_TAKEN = "Ok"
# Of the documented errors, those of this one phone. All others are of our account, our settings or
# their servers, and the next message would meet them too.
_FOR_GOOD = frozenset(
    {
        "FailedOperation.PhoneNumberInBlacklist",
        "FailedOperation.PhoneNumberParseFail",
        "InvalidParameterValue.IncorrectPhoneNumber",
        "UnsupportedOperation.ChineseMainlandTemplateToGlobalPhone",
        "UnsupportedOperation.GlobalTemplateToChineseMainlandPhone",
        "UnsupportedOperation.UnsupportedRegion",
    }
)
_WHY = {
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
"""By how a code begins."""
_FOR_NOW = ("LimitExceeded.PhoneNumber", "LimitExceeded.DeliveryFrequencyLimit")


class Texting:
    """The way to the vendor, and its line: each message is a request of its own."""

    def __init__(self, sms: Sms) -> None:
        try:
            from tencentcloud.common.credential import Credential
            from tencentcloud.common.profile.client_profile import ClientProfile
            from tencentcloud.common.profile.http_profile import HttpProfile
            from tencentcloud.sms.v20210111.sms_client import SmsClient
        except ImportError as missing:
            raise ImportError(
                "SMS_APP_ID is set, and the vendor's library is not there: "
                "install kindhours[sms], or type `uv sync --extra sms`"
            ) from missing
        scheme, _, host = sms.address.rpartition("://")
        profile = HttpProfile(scheme or "https", host, reqTimeout=sms.timeout_seconds)
        credential = Credential(sms.secret_id, sms.secret_key)
        self._client = SmsClient(credential, _REGION, ClientProfile(httpProfile=profile))
        # The library has no option for this, and would repost phone and code to the new address.
        self._client.request.conn._session.hooks["response"].append(_refuse_redirect)
        self._sms = sms

    @contextmanager
    def line(self) -> Iterator["Texting"]:
        """There is nothing to open."""
        yield self

    def send(self, letter: Letter) -> None:
        """Raises Refused, NotNow, or ServerDown; their words are the vendor's codes, as its
        sentences may name the phone."""
        from tencentcloud.common.exception import TencentCloudSDKException

        wanted = {
            "PhoneNumberSet": [letter.to],
            "SmsSdkAppId": self._sms.app_id,
            "SignName": self._sms.sign,
            "TemplateId": self._sms.code_template if letter.code else self._sms.template,
            "TemplateParamSet": [letter.code] if letter.code else [],
            "SessionContext": letter.id,
        }
        try:
            answer = json.loads(self._client.call("SendSms", wanted))
            (status,) = answer["Response"]["SendStatusSet"]
            code = str(status["Code"])
        except TencentCloudSDKException as trouble:
            if isinstance(trouble.__context__, ServerDown):  # the library wraps every exception
                raise trouble.__context__ from None
            code = str(trouble.get_code())
        except requests.RequestException as error:  # while the response body is read
            raise ServerDown(type(error).__name__, NoAnswer) from error
        except (ValueError, KeyError, TypeError) as trouble:
            raise ServerDown("an answer that is none of theirs") from trouble
        if code != _TAKEN:
            raise _fault(code)


def _refuse_redirect(response: requests.Response, **_: object) -> None:
    if response.is_redirect:
        response.close()
        raise ServerDown(f"HTTP {response.status_code}: redirects are not followed")


def _fault(code: str) -> Exception:
    """Whose fault an answer of the vendor is."""
    if code in _FOR_GOOD:
        return Refused(code)
    if code.startswith(_FOR_NOW):
        return NotNow(code)
    known = (why for begins, why in _WHY.items() if code.startswith(begins))
    return ServerDown(code, next(known, NotTaken))
