"""Check that the outgoing proxies accept connections. No other host is contacted."""

from shared.health.checks import TIMEOUT_SECONDS, Status
from shared.outgoing import settings, sockets
from shared.outgoing.faults import OutgoingFault
from shared.pages import Bilingual

TITLE = Bilingual("出口代理", "Outgoing proxy")


def examine() -> tuple[Status, Bilingual] | None:
    try:
        proxies = [*filter(None, map(settings.read_proxy, settings.PROXY_NAMES))]
        for proxy in proxies:
            sockets.connect_to_proxy(proxy, TIMEOUT_SECONDS).close()
    except OutgoingFault as fault:
        return "failing", Bilingual(fault.zh, fault.en)
    if not proxies:
        return None
    if "HTTPS_PROXY" not in settings.given():
        return "warning", Bilingual(
            "只设置了 HTTP_PROXY。短信、微信和邮件要经过代理，须设置 HTTPS_PROXY。",
            "Only HTTP_PROXY is set. SMS, WeChat and email take the proxy in HTTPS_PROXY.",
        )
    return "ok", Bilingual("可以连接。", "It accepts connections.")
