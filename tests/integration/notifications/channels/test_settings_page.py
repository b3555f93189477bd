"""/office/settings/sending: what is set up, how it is changed, and a test message to oneself."""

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
from tests.conftest import SettableClock
from tests.integration.notifications.conftest import OWN, PostOffice
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors

ME = "a1" * 12
HERE = "/office/settings/sending"
ALL = [("administrator", "/a/")]
OFFICE = {"host": "127.0.0.1", "security": "none", "sender": "hours@example.org"}
TEXTS = {"app_id": "1400006666", "sign": "爱心计时", "template": "1110", "code_template": "2220"}
KEYS = {"secret_id": "our-id", "secret_key": "our-secret"}


@pytest.fixture
def open_page(
    settings: Settings, store: Store, clock: SettableClock, visitor: Callable[..., Any]
) -> Callable[..., Any]:
    """The page as an administrator of the whole tree sees it, with these settings outside."""

    def opened(**outside: Any) -> Any:
        own = replace(OWN, **outside)
        return visitor(wsgi.create(settings, clock=clock, own=own), ME, ALL).get(HERE)

    return opened


@pytest.fixture
def kept(settings: Settings, store: Store) -> Store:
    """What a worker sees, which has the same keys."""
    return Store(connect(settings), OWN)


@pytest.fixture
def vendor() -> Iterator[Vendors]:
    with vendors() as found:
        yield found


def form(page: Any, path: str) -> Any:
    return next(one for one in page.forms.values() if one.action == f"{HERE}/{path}")


def fields_of(page: Any, by: str) -> Any:
    return next(
        one for one in page.forms.values() if "form" in one.fields and one["form"].value == by
    )


def typed(page: Any, by: str, **fields: object) -> Any:
    """The page after these fields were sent."""
    found = fields_of(page, by)
    for name, value in fields.items():
        found[name] = str(value)
    answer = found.submit(expect_errors=True)
    return answer.follow() if answer.status_int == 303 else answer


def tried(page: Any, by: str = "email") -> str:
    """What is said of a test message."""
    answer = form(page, by).submit(expect_errors=True)
    return str(answer.follow().text if answer.status_int == 303 else answer.text)


def test_a_test_mail_reaches_who_asked(
    open_page: Any, post_office: PostOffice, know: Callable[..., None]
) -> None:
    page = typed(open_page(), "email", **OFFICE, port=post_office.port)
    assert "已保存" in page.text
    assert "还没有邮箱" in tried(page)
    know(ME, email="lan@example.org")
    assert "请检查端口" in tried(page), "the server is away"
    post_office.open()
    assert "已发往 lan@example.org" in tried(page)
    assert [letter["To"] for letter in post_office.letters] == ["lan@example.org"]
    post_office.answers["lan@example.org"] = "550 no such user"
    assert "550 no such user" in tried(page)


def test_a_secret_is_sealed_never_shown_and_kept_while_its_field_is_empty(
    open_page: Any, kept: Store
) -> None:
    page = typed(open_page(), "email", **OFFICE, port=26, user="old", password="letters")
    page = typed(page, "email", user="hours")
    wanted = Mail("127.0.0.1", 26, "hours@example.org", "hours", "letters", "none", 2)
    assert kept.sending.get_config(EMAIL) == wanted
    assert "letters" not in page.text + str(kept.database["sending"].find_one())
    for change in ({"host": "mail.example.org"}, {"port": 27}, {"security": "tls"}):
        assert "请重新填写密码" in typed(open_page(), "email", **change).text, change
        assert kept.sending.get_config(EMAIL) == wanted
    typed(page, "email", host="127.0.0.1", user="")
    assert kept.sending.get_config(EMAIL) == replace(wanted, user="", password="")


def test_sms_are_set_up_tried_and_turned_off(
    open_page: Any, kept: Store, vendor: Vendors, know: Callable[..., None]
) -> None:
    know(ME, phone="+8613800138000")
    page = open_page(sms_address=vendor.address)
    assert typed(page, "sms", **TEXTS).text.count("必填，请填写") >= 1
    page = typed(page, "sms", **TEXTS, **KEYS)
    page = typed(page, "sms", template="1111")
    assert kept.sending.get_config(SMS) == Sms(
        **KEYS, **{**TEXTS, "template": "1111"}, address=OWN.sms_address
    )
    assert "our-secret" not in page.text + str(kept.database["sending"].find_one())
    assert "已发往 +8613800138000" in tried(page, "sms")
    assert [text["TemplateId"] for text in vendor.texts] == ["1111", "2220"]
    for code, said in {
        "AuthFailure.SecretIdNotFound": "SecretId 或 SecretKey 不正确",
        "FailedOperation.SignatureIncorrectOrUnapproved": "短信签名不正确",
        "FailedOperation.TemplateIncorrectOrUnapproved": "正文模板编号不正确",
        "FailedOperation.InsufficientBalanceInSmsPackage": "套餐已用完",
        "UnauthorizedOperation.SmsSdkAppIdVerifyFail": "应用 ID 不正确",
    }.items():
        vendor.answers["+8613800138000"] = code
        assert said in tried(page, "sms")
    page = form(page, "sms/off").submit().follow()
    assert kept.sending.channels() == set()
    row = kept.database["sending"].find_one()
    assert row
    assert row.keys() == {"_id", "revision", "commands", "outbox"}, "its secrets are gone"


def test_the_sms_test_reports_each_template(open_page, vendor, know):
    know(ME, phone="+8613800138000")
    page = typed(open_page(sms_address=vendor.address), "sms", **TEXTS, **KEYS)
    vendor.answers = {"1110": "FailedOperation.TemplateIncorrectOrUnapproved"}
    result = tried(page, "sms")
    assert "【通知模板】发送失败：正文模板编号不正确" in result
    assert "【验证码模板】已发送" in result
    vendor.answers = {"2220": "LimitExceeded.PhoneNumberThirtySecondLimit"}
    assert "已发送。 【验证码模板】发送失败：发往这个手机号" in tried(page, "sms")
    vendor.answers, vendor.texts = {}, []
    next(form for form in page.forms.values() if "只测验证码" in form.text).submit(status=303)
    assert [text["TemplateParamSet"] for text in vendor.texts] == [["000000"]]
    page = typed(page, "sms", code_template="")
    assert "只测验证码" not in page.text
    tried(page, "sms")
    assert [text["TemplateId"] for text in vendor.texts] == ["2220", "1110"]


def test_a_group_hears_of_its_robot_by_the_address_that_was_copied(
    open_page: Any, kept: Store, vendor: Vendors
) -> None:
    hook = f"{vendor.address}/cgi-bin/webhook/send"
    page = open_page(group_address=hook)
    assert "必填，请填写" in typed(page, "group").text
    assert "请在群里重新复制" in typed(page, "group", key="https://example.org/robot?id=1").text
    page = typed(page, "group", key=f"{hook}?key={ROBOT_KEY}")
    page = typed(page, "group", language="en")
    assert kept.sending.get_config(GROUP) == Group(ROBOT_KEY, OWN.group_address, "en")
    assert ROBOT_KEY not in page.text + str(kept.database["sending"].find_one())
    assert "已发往 企业微信群" in tried(page, "group")
    assert [words.splitlines()[0] for words in vendor.posts] == ["测试消息"]
    typed(page, "group", key="another-robot")
    assert "企业微信群机器人不存在" in tried(page, "group")
    form(page, "group/off").submit()
    assert kept.sending.channels() == set()


def test_what_the_environment_sets_goes_first(open_page: Any, kept: Store) -> None:
    page = typed(open_page(), "email", **OFFICE, port=25)
    outside = Mail("mail.example.org", 587, "h@example.org", "h", "letters", "starttls", 5)
    now = open_page(mail=outside)
    assert "mail.example.org:587" in now.text
    assert "SMTP_HOST" in now.text
    assert "letters" not in now.text
    assert 'name="host"' not in now.text
    for late in (fields_of(page, "email"), form(page, "email/off")):  # opened before
        fields = {**dict(late.submit_fields()), "csrf": now.forms[0]["csrf"].value}
        refused = now.test_app.post(late.action or HERE, fields, expect_errors=True)
        assert (refused.status_int, "环境变量" in refused.text) == (409, True)
    assert kept.sending.get_config(EMAIL) == Mail(
        **OFFICE, port=25, user="", password="", timeout_seconds=2
    )
    robot = open_page(group=Group(ROBOT_KEY, OWN.group_address, "zh"))
    assert "GROUP_KEY" in robot.text
    assert ROBOT_KEY not in robot.text
    assert 'name="key"' not in robot.text


def test_a_command_that_comes_twice_changes_nothing_of_what_came_between(
    open_page: Any, kept: Store
) -> None:
    first = open_page()
    page = typed(first, "email", **OFFICE, port=25)
    typed(page, "email", port=26)
    typed(first, "email", **OFFICE, port=25)
    found = kept.sending.get_config(EMAIL)
    assert isinstance(found, Mail)
    assert found.port == 26


@pytest.mark.parametrize(
    ("wrong", "said"),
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
def test_bad_input_says_what_is_wrong(
    open_page: Any, kept: Store, wrong: dict[str, Any], said: str
) -> None:
    page = typed(open_page(), "email", **{**OFFICE, "port": 25, **wrong})
    assert (page.status_int, said in page.text) == (422, True)
    assert kept.sending.channels() == set()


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
def test_only_an_administrator_of_the_whole_tree_may(
    client: Any, visitor: Callable[..., Any], role: str, path: str, status: int
) -> None:
    grants = [] if role == "volunteer" else [(role, path)]
    browser = visitor(client.application, ME, grants)
    page = browser.get(HERE, expect_errors=True)
    assert page.status_int == status
    if status == 200:
        return
    csrf = browser.get("/messages/preferences").forms[0]["csrf"].value
    for act in ("", "/email", "/sms", "/group", "/email/off", "/sms/off", "/group/off"):
        sent = {"csrf": csrf, "form": "email"}
        assert browser.post(HERE + act, sent, expect_errors=True).status_int == 403


def test_secrets_whose_key_is_lost_are_typed_again(
    open_page: Any, kept: Store, know: Callable[..., None]
) -> None:
    know(ME, email="lan@example.org")
    typed(open_page(), "email", **OFFICE, port=25, user="hours", password="letters")
    page = open_page(keys={1: b"another key of the same version!"})
    assert "全部重新填写" in tried(page)
    assert "必填，请填写" in typed(page, "email", port=26).text
    typed(page, "email", password="letters")
    with pytest.raises(KeyMissing):
        kept.sending.get_config(EMAIL)
    assert "请检查端口" in tried(page)


def test_sms_without_the_vendors_library_say_so(
    open_page: Any, kept: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(factory, "find_spec", lambda _: None)
    assert "kindhours[sms]" in typed(open_page(), "sms", **TEXTS, **KEYS).text
    assert kept.sending.channels() == set()
