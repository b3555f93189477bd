"""The page on which an administrator configures channels and sends a test message.

The channels are email, SMS and a WeCom (企业微信) chat group, to which a robot posts through a
webhook. ``ME`` is the administrator's id. ``smtp_server`` is down until ``open()``. ``vendor``
imitates the SMS provider and WeCom: ``texts`` and ``posts`` hold what it accepted, and ``answers``
sets an error code for a phone or a template. The SMS template 1110 is for notices and 2220 for
reset codes.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import pytest

from services.notifications import wsgi
from services.notifications.channels.domain.channels import EMAIL, GROUP, SMS
from services.notifications.channels.senders import factory
from services.notifications.settings import Group, Mail, Sms
from services.notifications.store import Store
from shared.security.keyring import KeyMissing
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.integration.notifications.conftest import SERVICE_SETTINGS, SmtpServer
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors
from tests.support.settable_clock import SettableClock

ME = "a1" * 12
PAGE = "/office/settings/sending"
ROOT_ADMINISTRATOR = [("administrator", "/a/")]
MAIL_FIELDS = {"host": "127.0.0.1", "security": "none", "sender": "hours@example.org"}
SMS_FIELDS = {
    "app_id": "1400006666",
    "sign": "爱心计时",
    "template": "1110",
    "code_template": "2220",
}
SMS_CREDENTIALS = {"secret_id": "our-id", "secret_key": "our-secret"}


@pytest.fixture
def open_page(
    settings: Settings, store: Store, clock: SettableClock, visitor: Callable[..., Any]
) -> Callable[..., Any]:
    """Return a function that opens the page as the root administrator, with these settings."""

    def open_with(**environment: Any) -> Any:
        service_settings = replace(SERVICE_SETTINGS, **environment)
        return visitor(
            wsgi.create(settings, clock=clock, own=service_settings), ME, ROOT_ADMINISTRATOR
        ).get(PAGE)

    return open_with


@pytest.fixture
def worker_store(settings: Settings, store: Store) -> Store:
    """The store as a worker sees it, with the same keys."""
    return Store(connect(settings), SERVICE_SETTINGS)


@pytest.fixture
def vendor() -> Iterator[Vendors]:
    with vendors() as server:
        yield server


def form_to(page: Any, path: str) -> Any:
    return next(form for form in page.forms.values() if form.action == f"{PAGE}/{path}")


def channel_form(page: Any, channel: str) -> Any:
    return next(
        form
        for form in page.forms.values()
        if "form" in form.fields and form["form"].value == channel
    )


def save_channel(page: Any, channel: str, **fields: object) -> Any:
    """Submit a channel's form with these fields and return the resulting page."""
    form = channel_form(page, channel)
    for name, value in fields.items():
        form[name] = str(value)
    response = form.submit(expect_errors=True)
    return response.follow() if response.status_int == 303 else response


def send_test(page: Any, channel: str = "email") -> str:
    """Send a test message and return the resulting page's text."""
    response = form_to(page, channel).submit(expect_errors=True)
    return str(response.follow().text if response.status_int == 303 else response.text)


def test_administrator_sends_herself_a_test_email_or_sees_why_it_failed(
    open_page: Any, smtp_server: SmtpServer, add_recipient: Callable[..., None]
) -> None:
    page = save_channel(open_page(), "email", **MAIL_FIELDS, port=smtp_server.port)
    assert "已保存" in page.text
    assert "还没有邮箱" in send_test(page)
    add_recipient(ME, email="lan@example.org")
    assert "请检查端口" in send_test(page), "the server is down"
    smtp_server.open()
    assert "已提交，请在 lan@example.org 查收" in send_test(page)
    assert [email["To"] for email in smtp_server.received] == ["lan@example.org"]
    smtp_server.errors["lan@example.org"] = "550 no such user"
    assert "550 no such user" in send_test(page)


def test_password_is_encrypted_hidden_and_kept_when_left_blank(
    open_page: Any, worker_store: Store
) -> None:
    page = save_channel(
        open_page(), "email", **MAIL_FIELDS, port=26, user="old", password="letters"
    )
    page = save_channel(page, "email", user="hours")
    expected = Mail("127.0.0.1", 26, "hours@example.org", "hours", "letters", "none", 2)
    assert worker_store.sending.get_config(EMAIL) == expected
    assert "letters" not in page.text + str(worker_store.database["sending"].find_one())
    for change in ({"host": "mail.example.org"}, {"port": 27}, {"security": "tls"}):
        assert "请重新填写密码" in save_channel(open_page(), "email", **change).text, change
        assert worker_store.sending.get_config(EMAIL) == expected
    save_channel(page, "email", host="127.0.0.1", user="")
    assert worker_store.sending.get_config(EMAIL) == replace(expected, user="", password="")


def test_sms_is_configured_tested_and_turned_off(
    open_page: Any, worker_store: Store, vendor: Vendors, add_recipient: Callable[..., None]
) -> None:
    add_recipient(ME, phone="+8613800138000")
    page = open_page(sms_address=vendor.address)
    assert "登录和重设密码的验证码" in page.text
    assert save_channel(page, "sms", **SMS_FIELDS).text.count("必填，请填写") >= 1
    page = save_channel(page, "sms", **SMS_FIELDS, **SMS_CREDENTIALS)
    page = save_channel(page, "sms", template="1111")
    assert worker_store.sending.get_config(SMS) == Sms(
        **SMS_CREDENTIALS,
        **{**SMS_FIELDS, "template": "1111"},
        address=SERVICE_SETTINGS.sms_address,
    )
    assert "our-secret" not in page.text + str(worker_store.database["sending"].find_one())
    assert "已提交，请在 +8613800138000 查收" in send_test(page, "sms")
    assert [text["TemplateId"] for text in vendor.texts] == ["1111", "2220"]
    for code, expected in {
        "AuthFailure.SecretIdNotFound": "SecretId 或 SecretKey 不正确",
        "FailedOperation.SignatureIncorrectOrUnapproved": "短信签名不正确",
        "FailedOperation.TemplateIncorrectOrUnapproved": "正文模板编号不正确",
        "FailedOperation.InsufficientBalanceInSmsPackage": "套餐已用完",
        "UnauthorizedOperation.SmsSdkAppIdVerifyFail": "应用 ID 不正确",
    }.items():
        vendor.answers["+8613800138000"] = code
        assert expected in send_test(page, "sms")
    page = form_to(page, "sms/off").submit().follow()
    assert worker_store.sending.channels() == set()
    row = worker_store.database["sending"].find_one()
    assert row
    assert row.keys() == {"_id", "revision", "commands", "outbox"}, "its secrets are gone"


def test_the_sms_test_reports_each_template(open_page, vendor, add_recipient):
    add_recipient(ME, phone="+8613800138000")
    page = save_channel(
        open_page(sms_address=vendor.address), "sms", **SMS_FIELDS, **SMS_CREDENTIALS
    )
    vendor.answers = {"1110": "FailedOperation.TemplateIncorrectOrUnapproved"}
    result = send_test(page, "sms")
    assert "【通知模板】发送失败：正文模板编号不正确" in result
    assert "【验证码模板】已提交" in result
    vendor.answers = {"2220": "LimitExceeded.PhoneNumberThirtySecondLimit"}
    assert "已提交。 【验证码模板】发送失败：发往这个手机号" in send_test(page, "sms")
    vendor.answers, vendor.texts = {}, []
    next(form_to for form_to in page.forms.values() if "只测验证码" in form_to.text).submit(
        status=303
    )
    assert [text["TemplateParamSet"] for text in vendor.texts] == [["000000"]]
    page = save_channel(page, "sms", code_template="")
    assert "只测验证码" not in page.text
    send_test(page, "sms")
    assert [text["TemplateId"] for text in vendor.texts] == ["2220", "1110"]


def test_wecom_group_is_configured_from_its_webhook_url(
    open_page: Any, worker_store: Store, vendor: Vendors
) -> None:
    hook = f"{vendor.address}/cgi-bin/webhook/send"
    page = open_page(group_address=hook)
    assert "必填，请填写" in save_channel(page, "group").text
    assert (
        "请在群里重新复制" in save_channel(page, "group", key="https://example.org/robot?id=1").text
    )
    page = save_channel(page, "group", key=f"{hook}?key={ROBOT_KEY}")
    page = save_channel(page, "group", language="en")
    assert worker_store.sending.get_config(GROUP) == Group(
        ROBOT_KEY, SERVICE_SETTINGS.group_address, "en"
    )
    assert ROBOT_KEY not in page.text + str(worker_store.database["sending"].find_one())
    assert "已提交，请在 企业微信群 查收" in send_test(page, "group")
    assert [text.splitlines()[0] for text in vendor.posts] == ["测试消息"]
    save_channel(page, "group", key="another-robot")
    assert "企业微信群机器人不存在" in send_test(page, "group")
    form_to(page, "group/off").submit()
    assert worker_store.sending.channels() == set()


def test_environment_settings_override_the_page(open_page: Any, worker_store: Store) -> None:
    page = save_channel(open_page(), "email", **MAIL_FIELDS, port=25)
    environment = Mail("mail.example.org", 587, "h@example.org", "h", "letters", "starttls", 5)
    configured_page = open_page(mail=environment)
    assert "mail.example.org:587" in configured_page.text
    assert "SMTP_HOST" in configured_page.text
    assert "letters" not in configured_page.text
    assert 'name="host"' not in configured_page.text
    for stale_form in (channel_form(page, "email"), form_to(page, "email/off")):  # opened before
        fields = {
            **dict(stale_form.submit_fields()),
            "csrf": configured_page.forms[0]["csrf"].value,
        }
        refused = configured_page.test_app.post(
            stale_form.action or PAGE, fields, expect_errors=True
        )
        assert (refused.status_int, "环境变量" in refused.text) == (409, True)
    assert worker_store.sending.get_config(EMAIL) == Mail(
        **MAIL_FIELDS, port=25, user="", password="", timeout_seconds=2
    )
    robot = open_page(group=Group(ROBOT_KEY, SERVICE_SETTINGS.group_address, "zh"))
    assert "GROUP_KEY" in robot.text
    assert ROBOT_KEY not in robot.text
    assert 'name="key"' not in robot.text


def test_resubmitted_form_does_not_undo_a_later_change(open_page: Any, worker_store: Store) -> None:
    first = open_page()
    page = save_channel(first, "email", **MAIL_FIELDS, port=25)
    save_channel(page, "email", port=26)
    save_channel(first, "email", **MAIL_FIELDS, port=25)
    config = worker_store.sending.get_config(EMAIL)
    assert isinstance(config, Mail)
    assert config.port == 26


@pytest.mark.parametrize(
    ("invalid", "expected"),
    [
        ({"host": "smtp example"}, "只填服务器地址"),
        ({"host": "https://smtp.example.org"}, "只填服务器地址"),
        ({"host": "a..b"}, "只填服务器地址"),
        ({"host": "a" * 64 + ".org"}, "只填服务器地址"),
        ({"host": ""}, "必填"),
        ({"port": 0}, "应在 1 到 65535 之间"),
        ({"port": "x"}, "应为整数"),
        ({"sender": "nobody"}, "电子邮箱地址无效"),
        ({"sender": "兰@example.org"}, "只能用英文字母"),
        ({"user": "u", "password": "密码"}, "只能用英文字母"),
        ({"user": "u", "password": ""}, "必填"),
    ],
    ids=str,
)
def test_invalid_input_shows_the_reason(
    open_page: Any, worker_store: Store, invalid: dict[str, Any], expected: str
) -> None:
    page = save_channel(open_page(), "email", **{**MAIL_FIELDS, "port": 25, **invalid})
    assert (page.status_int, expected in page.text) == (422, True)
    assert worker_store.sending.channels() == set()


@pytest.mark.parametrize(
    ("role", "path", "status"),
    [
        ("volunteer", "/a/", 403),
        ("organiser", "/a/", 403),
        ("coordinator", "/a/", 403),
        ("administrator", "/a/b/", 403),
        ("administrator", "/a/", 200),
    ],
)
def test_only_the_root_administrator_has_access(
    client: Any, visitor: Callable[..., Any], role: str, path: str, status: int
) -> None:
    grants = [] if role == "volunteer" else [(role, path)]
    browser = visitor(client.application, ME, grants)
    page = browser.get(PAGE, expect_errors=True)
    assert page.status_int == status
    if status == 200:
        return
    csrf = browser.get("/messages/preferences").forms[0]["csrf"].value
    for action in ("", "/email", "/sms", "/group", "/email/off", "/sms/off", "/group/off"):
        body = {"csrf": csrf, "form": "email"}
        assert browser.post(PAGE + action, body, expect_errors=True).status_int == 403


def test_secrets_must_be_reentered_after_their_key_is_lost(
    open_page: Any, worker_store: Store, add_recipient: Callable[..., None]
) -> None:
    add_recipient(ME, email="lan@example.org")
    save_channel(open_page(), "email", **MAIL_FIELDS, port=25, user="hours", password="letters")
    page = open_page(keys={1: b"another key of the same version!"})
    assert "全部重新填写" in send_test(page)
    assert "必填，请填写" in save_channel(page, "email", port=26).text
    save_channel(page, "email", password="letters")
    with pytest.raises(KeyMissing):
        worker_store.sending.get_config(EMAIL)
    assert "请检查端口" in send_test(page)


def test_missing_sms_library_is_reported(
    open_page: Any, worker_store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(factory, "find_spec", lambda _: None)
    assert (
        "kindhours[sms]" in save_channel(open_page(), "sms", **SMS_FIELDS, **SMS_CREDENTIALS).text
    )
    assert worker_store.sending.channels() == set()
