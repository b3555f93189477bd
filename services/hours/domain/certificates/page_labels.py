"""Chinese and English labels for the certificate verification page."""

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
        "ask": "输入编号和查验码",
        "number": "证明编号",
        "code_label": "查验码",
        "check": "查验",
        "too_many": "查验次数过多",
        "too_many_more": "请在 {seconds} 秒后再试。",
        "name": "姓名",
        "sex": "性别",
        "volunteer_number": "志愿者编号",
        "period": "服务期间",
        "to": "至",
        "total": "服务时间合计",
        "checked_in": "签到记录",
        "back_entries": "事后补录",
        "services": "服务明细",
        "back_entry": "补录",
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
        "ask": "Enter number and code",
        "number": "Certificate number",
        "code_label": "Verification code",
        "check": "Verify",
        "too_many": "Too many attempts",
        "too_many_more": "Please try again in {seconds} seconds.",
        "name": "Name",
        "sex": "Gender",
        "volunteer_number": "Volunteer number",
        "period": "Period",
        "to": "to",
        "total": "Total hours volunteered",
        "checked_in": "Recorded by check-in",
        "back_entries": "Back-entries",
        "services": "Service details",
        "back_entry": "back-entry",
        "only": (
            "This page shows only whether a certificate is valid and the details printed on it."
        ),
    },
}
