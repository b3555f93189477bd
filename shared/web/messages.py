"""HTTP error titles in both languages, and the wording of validation messages."""

import re

TITLES: dict[str, dict[int, str]] = {
    "en": {
        400: "The request cannot be read. Send valid JSON.",
        401: "Please sign in first.",
        403: "You do not have permission to do this.",
        404: "Not found.",
        405: "This method is not allowed for this URL.",
        406: "The requested format is not available.",
        409: "The current status does not allow this action.",
        412: "Someone else has changed this record. Refresh it and try again.",
        413: "The request is too large.",
        415: "Send the request as application/json.",
        422: "The input is not valid.",
        429: "Too many requests. Please try again in a moment.",
        500: "Something went wrong. Please try again, and contact us if the problem continues.",
        503: "The system is busy. Please try again in a moment.",
    },
    "zh": {
        400: "请求无法解析，请发送有效的 JSON。",
        401: "请先登录。",
        403: "没有权限。",
        404: "未找到。",
        405: "该地址不支持此方法。",
        406: "无法按所要求的格式提供。",
        409: "当前状态不允许此操作。",
        412: "内容已被他人修改，请刷新。",
        413: "请求内容过大。",
        415: "请以 application/json 发送请求。",
        422: "输入有误。",
        429: "请求过多，请稍后重试。",
        500: "系统异常，请重试；如持续出现，请联系系统管理员。",
        503: "系统正忙，请稍后重试。",
    },
}
NO_SUCH_URL = {"en": "Nothing was found at this URL.", "zh": "该地址不存在。"}

# marshmallow's messages that speak of Python's types, or of a pattern that the caller cannot see.
_ENGLISH = (
    (r"Not a valid mapping type\.|Invalid (input )?type\.", "Must be a JSON object."),
    (r"String does not match expected pattern\.", "Check the format."),
)
_CHINESE: tuple[tuple[str, str], ...] = (
    (r"Missing data for required field\.", "必填，请填写。"),
    (r"Field may not be null\.", "不能为空，请填写。"),
    (r"Unknown field\.", "不支持该字段，请删除。"),
    (r"Not a valid string\.", "应为文字。"),
    (r"Not a valid integer\.", "应为整数，请用阿拉伯数字填写。"),
    (r"Not a valid number\.", "应为数字。"),
    (r"Not a valid boolean\.", "应为 true 或 false。"),
    (r"Not a valid list\.", "应为列表。"),
    (r"Not a valid date\.", "日期无效，请按 2026-05-04 的格式填写。"),
    (r"Not a valid email address\.", "电子邮箱地址无效。"),
    (r"Not a valid UUID\.", "编号无效。"),
    (r"Not a valid mapping type\.|Invalid (input )?type\.", "应为对象（花括号）。"),
    (r"Must be one of: (.+)\.", "只能是以下之一：{0}。"),
    (r"Shorter than minimum length (\d+)\.", "至少 {0} 个。"),
    (r"Longer than maximum length (\d+)\.", "最多 {0} 个。"),
    (r"Length must be between (\d+) and (\d+)\.", "长度应在 {0} 到 {1} 之间。"),
    (r"Not a valid (datetime|time)\.", "时间无效。"),
    (r"Tick at least one\.", "请至少勾选一项。"),
    (r"Length must be (\d+)\.", "长度应为 {0}。"),
    (r"Must be greater than or equal to (\S+?) and less than .+ (\S+)\.", "应在 {0} 到 {1} 之间。"),
    (r"Must be greater than or equal to (\S+?)\.", "不能小于 {0}。"),
    (r"Must be less than or equal to (\S+?)\.", "不能大于 {0}。"),
    (r"String does not match expected pattern\.", "格式不正确。"),
    (r"Invalid JSON.*", "不是有效的 JSON。"),
    (r"Not a valid date and time.*", "时间需带时区，例如 2026-05-04T09:00:00+08:00。"),
    (r"Use at most two decimal places\.", "最多保留两位小数。"),
    (r"Not valid Base64\.", "不是有效的 Base64 内容。"),
    (r"Not a valid id\.", "编号无效，应为 24 位十六进制。"),
    (r"Contains characters that cannot be saved\.", "含有无法保存的字符。"),
    (r"Line (\d+) contains characters that cannot be saved\.", "第 {0} 行含有无法保存的字符。"),
)


def translate(message: str, language: str) -> str:
    """Word a marshmallow message in ``language``. Unknown messages are left unchanged."""
    wordings = _CHINESE if language == "zh" else _ENGLISH
    for pattern, wording in wordings:
        if match := re.fullmatch(pattern, message):
            return wording.format(*match.groups())
    return message
