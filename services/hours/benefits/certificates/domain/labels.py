"""Chinese and English labels, durations and dates for a certificate and its verification page.

``LABELS`` word the certificate, and ``PAGE_LABELS`` the verification page. That page reads both,
and ``PAGE_LABELS`` wins where they share a key. Some keys are built at run time: each result
("stands" for valid, "superseded", "revoked", "unknown", "too_many") has a heading under its name
and an explanation under "<name>_more". Both languages need the same keys.

A stated period is [first, last] or empty. Each end is a day, a month or a year in ISO form, such
as ["2019", "2026-05-03"].
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, tzinfo

from services.hours.core.ledger.domain.times import to_epoch_minute, to_local_time

_SEXES = {"female": {"zh": "女", "en": "female"}, "male": {"zh": "男", "en": "male"}}

LABELS: dict[str, dict[str, str]] = {
    "zh": {
        "title": "志愿服务记录证明",
        "subtitle": "Certificate of Volunteer Service",
        "number": "证明编号",
        "opening": "兹证明",
        "statement": "{when}参加志愿服务{times}，服务时间共计",
        "times": "次数",
        "others": "其他{count}项",
        "honorary_sum": "荣誉时数",
        "see_annex": "每次服务的日期、内容和时长见附件。",
        "parts": "总时长中含{parts}。",
        "and": "，",
        "back_part": "事后补录 {time}",
        "imported_part": "导入的历史时长 {time}",
        "some_in_notice": "有 {count} 次服务在出具时尚处于公示期内。",
        "rare_name": "姓名中的“〓”为无法打印的生僻字（{codes}），完整姓名请扫码查看。",
        "field": "{label}：{value}",
        "annex": "附件：志愿服务明细",
        "annex_total": "合计 {time}",
        "serial": "序号",
        "imported": "导入的历史时长（经审核）",
        "imported_sum": "导入的历史时长",
        "source": "来源",
        "undated": "未注明日期",
        "honorary": "荣誉时数",
        "period_of_service": "日期",
        "activity_title": "活动名称",
        "checked_in": "签到记录的服务",
        "back_entries": "事后补录的服务",
        "date": "日期与时间",
        "activity": "活动名称 / 组织单位",
        "role": "服务内容",
        "place": "地点",
        "in_charge": "负责人",
        "time": "服务时间",
        "in_notice": "公示期内",
        "left_out": "另有 {left_out} 次服务因公示异议尚未处理完毕，未列入本证明。",
        "issuer": "记录与出具单位",
        "responsible": "单位负责人",
        "sealed_by": "{issuer}（盖章）",
        "handler": "经办人",
        "contact": "联系方式",
        "issued_on": "出具日期",
        "scan": "扫码查验",
        "code": "查验码 {code}",
        "offline": "离线查验",
        "key": "公钥编号 {key_id}",
        "printed_by_label": "代为开具",
        "by_holder": "本证明由志愿者本人免费开具",
        "by_office": "本证明由 {name} 代为开具，不收取费用",
        "foot": "{origin}，时间精确到分钟，不作进位。",
        "basis": (
            "依据：《志愿服务条例》、《志愿服务记录与证明出具办法（试行）》、民发〔2015〕149号。"
        ),
        "preview": "预览，不作证明使用",
        "continued": "{title}（续）",
        "page": "第 {page} 页，共 {pages} 页",
        "check_at": "查验：{address}",
    },
    "en": {
        "title": "Certificate of Volunteer Service",
        "subtitle": "志愿服务记录证明",
        "number": "Certificate number",
        "opening": "This certifies that",
        "statement": "gave volunteer service{times}{when}, for a total of",
        "times": "Times",
        "others": "{count} other activities",
        "honorary_sum": "Honorary hours",
        "see_annex": "The annex gives the date, description and hours of each service.",
        "parts": "The total includes {parts}.",
        "and": " and ",
        "back_part": "{time} entered afterwards",
        "imported_part": "{time} imported from earlier records",
        "some_in_notice": "Services still in public notice on the date of issue: {count}.",
        "rare_name": (
            "In the name, 〓 stands for a rare character that cannot be printed ({codes}). "
            "Scan the code to see the full name."
        ),
        "field": "{label}: {value}",
        "annex": "Annex: Record of Services",
        "annex_total": "Total: {time}",
        "serial": "No.",
        "imported": "Hours imported from earlier records, reviewed and approved",
        "imported_sum": "Imported hours",
        "source": "Source",
        "undated": "No date",
        "honorary": "honorary hours",
        "period_of_service": "Date",
        "activity_title": "Activity",
        "checked_in": "Services recorded by check-in",
        "back_entries": "Services entered afterwards",
        "date": "Date and time",
        "activity": "Activity / organising unit",
        "role": "Service",
        "place": "Location",
        "in_charge": "In charge",
        "time": "Service time",
        "in_notice": "in public notice",
        "left_out": (
            "Services not listed because an objection to them is not yet decided: {left_out}."
        ),
        "issuer": "Recorded and issued by",
        "responsible": "Person responsible",
        "sealed_by": "{issuer} (official seal)",
        "handler": "Person handling",
        "contact": "Contact",
        "issued_on": "Date of issue",
        "scan": "Scan to verify",
        "code": "Code {code}",
        "offline": "Verify offline",
        "key": "Public key ID {key_id}",
        "printed_by_label": "Printed by",
        "by_holder": "Generated by the volunteer",
        "by_office": "Printed at the office by {name}",
        "foot": "{origin}, free of charge; exact to the minute, not rounded up.",
        "basis": (
            "Basis: State Council order 685, Ministry of Civil Affairs order 67, 民发〔2015〕149号."
        ),
        "preview": "PREVIEW, not a certificate",
        "continued": "{title} (continued)",
        "page": "Page {page} of {pages}",
        "check_at": "Verify: {address}",
    },
}

DOCUMENT_LABELS = {
    "zh": {
        "resident_card": "公民身份号码",
        "passport": "护照号码",
        "hk_macau_permit": "港澳居民来往内地通行证号码",
        "taiwan_permit": "台湾居民来往大陆通行证号码",
        "residence_permit": "港澳台居民居住证号码",
        "foreigner_card": "外国人永久居留身份证号码",
        "other": "证件号码",
    },
    "en": {
        "resident_card": "Resident ID number",
        "passport": "Passport number",
        "hk_macau_permit": "Hong Kong and Macau travel permit number",
        "taiwan_permit": "Taiwan travel permit number",
        "residence_permit": "Residence permit number",
        "foreigner_card": "Permanent resident ID number",
        "other": "ID number",
    },
}


def format_times(count: int, language: str) -> str:
    """Format an attendance count as it follows the verb: " 12 次", " once", " 12 times"."""
    if language == "zh":
        return f" {count} 次"
    return " once" if count == 1 else f" {count} times"


PAGE_LABELS: dict[str, dict[str, str]] = {
    "zh": {
        "page": "志愿服务记录证明查验",
        "other_language": "English",
        "stands": "有效",
        "stands_more": "这份证明由下述单位出具，所依据的服务记录没有变动。请与纸质证明核对。",
        "superseded": "已失效",
        "superseded_more": "这份证明所依据的服务记录已于 {since} 更正，请持有人重新开具。",
        "revoked": "已撤销",
        "revoked_more": "出具单位已于 {since} 撤销这份证明。",
        "unknown": "查无此证明",
        "unknown_more": "编号或查验码有误，或该证明系伪造。请核对证明上的编号和查验码。",
        "ask": "编号印在证明的上方，查验码印在二维码旁。也可直接扫描二维码。",
        "number": "证明编号",
        "code_label": "查验码",
        "check": "查验",
        "too_many": "查验次数过多",
        "too_many_more": "请在 {seconds} 秒后再试。",
        "name": "姓名",
        "sex": "性别",
        "volunteer_number": "志愿者编号",
        "period": "服务期间",
        "total": "服务时间合计",
        "checked_in": "签到记录",
        "back_entries": "事后补录",
        "services": "服务明细",
        "back_entry": "补录",
        "summary": "按活动汇总",
        "no_id_number": "证明上如印有证件号码，请与持有人的证件核对；本页不显示证件号码。",
        "offline_more": "供技术人员使用：保存下面的文本并下载公钥，不联网也能用此命令查验：",
        "download_key": "下载公钥",
        "only": "本页仅显示证明是否有效及证明上载明的内容。",
    },
    "en": {
        "page": "Verify a certificate of volunteer service",
        "other_language": "中文",
        "stands": "Valid",
        "stands_more": (
            "This certificate was issued by the organisation below and its records have "
            "not changed. Compare these details with the printed certificate."
        ),
        "superseded": "No longer valid",
        "superseded_more": (
            "The records behind this certificate were corrected after it was issued "
            "({since}). The holder can create a new certificate."
        ),
        "revoked": "Revoked",
        "revoked_more": "The issuing organisation revoked this certificate on {since}.",
        "unknown": "Certificate not found",
        "unknown_more": (
            "The number or code is incorrect, or the certificate is not genuine. Check "
            "both against the printed certificate."
        ),
        "ask": "The number is at the top of the certificate, and the code is by its QR code.",
        "number": "Certificate number",
        "code_label": "Verification code",
        "check": "Verify",
        "too_many": "Too many attempts",
        "too_many_more": "Please try again in {seconds} seconds.",
        "name": "Name",
        "sex": "Gender",
        "volunteer_number": "Volunteer number",
        "period": "Period",
        "total": "Total hours volunteered",
        "checked_in": "Recorded by check-in",
        "back_entries": "Back-entries",
        "services": "Service details",
        "back_entry": "back-entry",
        "summary": "Summary by activity",
        "no_id_number": (
            "This page never shows an ID number. If the certificate has one, compare it with "
            "the holder's document."
        ),
        "offline_more": "Save this signed text and the issuer's public key to verify it offline:",
        "download_key": "Download the public key",
        "only": (
            "This page shows only whether a certificate is valid and the details printed on it."
        ),
    },
}
_MONTHS = (
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
)


def format_duration(minutes: int, language: str) -> str:
    """Format minutes without rounding: 2 小时 28 分钟, 2 h 28 min."""
    hours, rest = divmod(minutes, 60)
    units = (" 小时", " 分钟") if language == "zh" else (" h", " min")
    parts = [f"{n}{unit}" for n, unit in zip((hours, rest), units, strict=True) if n]
    return " ".join(parts) or f"0{units[1]}"


def split_duration(minutes: int, language: str) -> list[tuple[int, str]]:
    """Return a total's figures with their units in full: [(1, "hour"), (28, "minutes")]."""
    units = ("小时", "分钟") if language == "zh" else ("hour", "minute")
    parts = [part for part in zip(divmod(minutes, 60), units, strict=True) if part[0]]
    return [
        (amount, unit if language == "zh" or amount == 1 else f"{unit}s")
        for amount, unit in parts or [(0, units[1])]
    ]


def format_date(iso: str, language: str) -> str:
    """Format a day, month or year: "2026-05-03" as 2026年5月3日 or 3 May 2026."""
    parts = [int(part) for part in iso.split("-")]
    if language == "zh":
        return "".join(f"{part}{unit}" for part, unit in zip(parts, "年月日", strict=False))
    words = [
        _MONTHS[part - 1] if position == 1 else str(part) for position, part in enumerate(parts)
    ]
    return " ".join(reversed(words))


def format_period(period: Sequence[str], language: str) -> str:
    """Format a stated period: "3 May 2026 to June 2026", a single date, or "" if there is none."""
    dates = (format_date(iso, language) for iso in dict.fromkeys(period))
    return ("至" if language == "zh" else " to ").join(dates)


def format_when(period: Sequence[str], language: str) -> str:
    """Format a stated period for the certifying sentence, or return "" if there is none."""
    if not (text := format_period(period, language)):
        return ""
    if language == "zh":
        return f"于{text}"
    if period[0] != period[-1]:
        return f" from {text}"
    return f" on {text}" if period[0].count("-") == 2 else f" in {text}"


def format_spans(spans: Iterable[Sequence[datetime]], zone: tzinfo, language: str) -> list[str]:
    """Format each interval as 09:02–11:30, marking an end on a later day."""
    return [_format_span(start, end, zone, language) for start, end in spans]


def format_gender(value: str | None, language: str) -> str | None:
    """Return the gender label, or None if it is unknown or hidden."""
    return _SEXES[value][language] if value in _SEXES else None


def _format_span(start: datetime, end: datetime, zone: tzinfo, language: str) -> str:
    first, start_time = to_local_time(to_epoch_minute(start), zone)
    last, end_time = to_local_time(to_epoch_minute(end), zone)
    if last == first:
        return f"{start_time}–{end_time}"
    is_next_day = (last - first).days == 1
    if language == "zh":
        day = "次日" if is_next_day else f"{last.month}月{last.day}日"
        return f"{start_time}–{day}{end_time}"
    if is_next_day:
        return f"{start_time}–{end_time} (next day)"
    return f"{start_time}–{last.day} {last:%b} {end_time}"
