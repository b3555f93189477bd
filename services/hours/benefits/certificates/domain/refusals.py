"""Domain errors for certificates."""

from shared.refusal import Conflict, Invalid, NotFound, NotYet, TooMany


class CertificatePeriodInvalid(Invalid):
    zh = "请重新选择日期：结束日期应在开始日期至今天之间，期间最长{years}年。"
    en = (
        "The end date cannot be before the start date or after today, and the period "
        "cannot be longer than {years} years."
    )


class NothingToCertify(Conflict):
    zh = "该期间没有可以证明的志愿服务时间，请另选期间。"
    en = "There are no hours of service to certify in this period. Choose other dates."


class TooManyServices(Invalid):
    zh = "该期间有 {found} 次服务，一份证明最多 {most} 次，请缩短期间。"
    en = (
        "This period has {found} entries, but a certificate can list up to {most}. Choose a "
        "shorter period."
    )


class IssuerUnprepared(Conflict):
    """Raised when an organisation has not set its signatories (民发〔2015〕149号)."""

    zh = "“{name}”尚未填写证明负责人、经办人和联系方式，请联系该组织的妇联干部。"
    en = (
        "“{name}” has not set its certificate signatories and contact details yet. "
        "Contact its coordinator."
    )


class SignatoryDeparted(Conflict):
    """Raised when the signatories name a member of staff who has lost her role."""

    zh = "“{name}”的证明签发人已有人离任，须由该组织的妇联干部填写现任签发人后才能开具。"
    en = (
        "A signatory of “{name}” has left. Its coordinator must enter who signs now before a "
        "certificate can be issued."
    )


class IssuerNotReplicated(NotYet):
    """Raised while the volunteer or organisation has not been replicated to this service."""

    problem_type = "issuer-on-its-way"


class CertificatePreviewOutdated(Conflict):
    zh = "证明内容在预览之后有变动，尚未开具。请重新预览。"
    en = "The details have changed since the preview, so nothing was issued. Preview them again."


class HolderNotInTicket(Invalid):
    """Raised when a ticket has the ID number of none of the certificates' holders."""

    zh = "未能取得证明持有人的证件号码。请返回，再点一次“含证件号码下载”。"
    en = (
        "None of the ID numbers released belongs to a holder of these certificates. Go back and "
        "ask for them again."
    )


class NoSuchCertificate(NotFound):
    """Raised when the certificate does not exist or the caller may not see it."""

    zh = "未找到该证明。"
    en = "Certificate not found."


class CertificateNoLongerValid(Conflict):
    """Raised when the PDF of a superseded or revoked certificate is requested."""

    problem_type = "certificate-stands-no-more"
    zh = "这份证明已不再有效，请重新开具。"
    en = "This certificate is no longer valid. Create a new one."


class AlreadyRevoked(Conflict):
    zh = "这份证明已被撤销。"
    en = "This certificate has already been revoked."


class TooManyChecks(TooMany):
    """Raised when an IP address exceeds the verification rate limit."""

    zh = "查验次数过多，请在{seconds}秒后再试。"
    en = "Too many attempts. Please wait {seconds} seconds."


class TooManyCertificates(TooMany):
    """Raised when a user exceeds the rate limit for issuing or downloading certificates."""

    zh = "开具或下载证明过于频繁，请在{seconds}秒后再试。"
    en = "Too many certificate requests. Please wait {seconds} seconds."


class NoSuchKey(NotFound):
    zh = "未找到该密钥。"
    en = "Signing key not found."
