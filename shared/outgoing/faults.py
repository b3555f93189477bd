"""Proxy and TLS errors of outgoing connections, each in one line without a password or URL."""

import ssl


class OutgoingFault(OSError):
    """A failure that the operator must put right. Nothing has reached the other host."""

    def __init__(self, zh: str, en: str) -> None:
        super().__init__(en)
        self.zh = zh
        self.en = en


class BadSetting(OutgoingFault):
    def __init__(self, name: str, expected: str) -> None:
        self.name = name
        self.problem = f"Must be {expected}"
        super().__init__(f"服务器的 {name} 设置有误。", f"{name}: {self.problem}.")


class ProxyDown(OutgoingFault):
    def __init__(self, setting: str) -> None:
        super().__init__(
            f"出口代理没有应答，请检查代理服务器和 {setting}。",
            f"The outgoing proxy does not answer: check the proxy and {setting}.",
        )


class ProxyPasswordWrong(OutgoingFault):
    def __init__(self, setting: str) -> None:
        super().__init__(
            f"出口代理要求正确的用户名和密码，请检查 {setting}。",
            f"The outgoing proxy needs the right user name and password: check {setting}.",
        )


class ProxyRefused(OutgoingFault):
    """Raised when the proxy may not or cannot reach ``target``; no ``status`` is a timeout."""

    def __init__(self, target: str, status: int | None) -> None:
        zh, en = (f"HTTP {status}",) * 2 if status else ("超时", "timed out")
        super().__init__(
            f"出口代理未能连接 {target}（{zh}），请在代理上放行；内网地址请加入 NO_PROXY。",
            f"The outgoing proxy did not connect to {target} ({en}): have it allowed there, "
            "or add an internal host to NO_PROXY.",
        )


class CertificateUntrusted(OutgoingFault):
    def __init__(self, reason: str) -> None:
        super().__init__(
            f"对方的证书不可信（{reason}），请检查地址和服务器时间，"
            "或在 SSL_CERT_FILE 中加入其根证书。",
            f"The certificate is not trusted ({reason}): check the address and the clock, "
            "or add its authority to SSL_CERT_FILE.",
        )


def find_fault(error: BaseException) -> OutgoingFault | None:
    """Return the fault behind an error, however many libraries have wrapped it."""
    errors = [error]
    for cause in errors:  # grows while it is read
        if isinstance(cause, OutgoingFault):
            return cause
        if isinstance(cause, ssl.SSLCertVerificationError):
            return CertificateUntrusted(getattr(cause, "verify_message", "invalid").rstrip("."))
        inner = (*cause.args, cause.__cause__ or cause.__context__)
        errors += [item for item in inner if isinstance(item, BaseException) and item not in errors]
    return None
