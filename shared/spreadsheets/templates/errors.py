"""The limits of a template, and the reasons for refusing one."""

from shared.refusal import Invalid

MAX_MEGABYTES = 1
MAX_UNPACKED_MEGABYTES = 5
MAX_TEMPLATE_COLUMNS = 60


class TemplateUnusable(Invalid):
    zh = "无法使用这个模板：{zh}。"
    en = "This template cannot be used: {en}."


def unusable(zh: str, en: str, field: str = "file") -> TemplateUnusable:
    return TemplateUnusable(field=field, zh=zh, en=en)


def too_large() -> TemplateUnusable:
    return unusable(
        f"文件超过 {MAX_MEGABYTES} MB，或解压后超过 {MAX_UNPACKED_MEGABYTES} MB。"
        "请删除图片和多余的行后再上传",
        f"it is larger than {MAX_MEGABYTES} MB, or {MAX_UNPACKED_MEGABYTES} MB uncompressed. "
        "Delete its pictures and spare rows",
    )
