"""Render an archive package's catalogue (归档文件目录, DA/T 22-2015) and transfer form."""

import json
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from jinja2 import Template

from shared.annual_archives.bag import TAG_MANIFEST, bag_name
from shared.annual_archives.items import KIND_NAMES, RETENTION_CLASSES, SERIES, Section, facts
from shared.annual_archives.pdf import ArchivePdf
from shared.spreadsheets import write_csv
from shared.storage.archives import Notice, Package

_CATALOGUE = "归档文件目录"
_COLUMNS = ("序号", "档号", "文号", "责任者", "题名", "日期", "密级", "页数", "备注")


class CatalogueRow(NamedTuple):
    number: str
    retention: str
    reference: str = ""
    author: str = ""
    title: str = ""
    day: str = ""
    pages: int | None = None
    remark: str = ""
    files: Sequence[str] = ()  # relative to the catalogue


def to_json(value: object) -> bytes:
    """Serialise readably, with dates and times in ISO 8601."""
    text = json.dumps(value, ensure_ascii=False, indent=1, default=lambda day: day.isoformat())
    return f"{text}\n".encode()


def catalogue_files(
    package: Package, rows: Sequence[CatalogueRow], notices: Sequence[Notice]
) -> dict[str, bytes]:
    """Return the catalogue as PDF, CSV, JSON and a web page, by path in the bag."""
    title = f"{package['organisation']}{package['year']}年度{_CATALOGUE}"
    title += f"（{KIND_NAMES[package['kind']]}）"
    tables = [
        Section(f"保管期限：{label}", columns=_COLUMNS, rows=cells)
        for code, (label, _) in RETENTION_CLASSES.items()
        if (cells := _cells([row for row in rows if row.retention == code]))
    ]
    sections = tables or [Section("", "本年度没有可归档的记录。")]
    if notices:
        sections = [*sections, Section("备考", "\n".join(notice["zh"] for notice in notices))]
    pdf = ArchivePdf(title, bag_name(package), sections)
    template = Template(Path(__file__).with_name("index.html").read_text("utf-8"), autoescape=True)
    page = template.render(
        title=title, fonds=package["fonds"], rows=rows, notices=notices, series=SERIES.values()
    )
    items = [row._asdict() for row in rows]
    return {
        f"data/{_CATALOGUE}.pdf": pdf.bytes(),
        f"data/{_CATALOGUE}.csv": write_csv(_COLUMNS, (r for table in tables for r in table.rows)),
        f"data/{_CATALOGUE}.json": to_json({"title": title, "items": items, "notices": notices}),
        "data/index.html": page.encode(),
    }


def _cells(rows: Sequence[CatalogueRow]) -> list[Sequence[object]]:
    """Return the catalogue's table rows. The column for state secrecy (密级) stays empty."""
    return [
        (at, row.number, row.reference, row.author, row.title, row.day, "", row.pages, row.remark)
        for at, row in enumerate(rows, 1)
    ]


def transfer_form(package: Package, rows: Sequence[CatalogueRow]) -> bytes:
    """Render the handover form, with the package's checksum, for office and archive to sign."""
    counts = Counter(row.retention for row in rows if row.files)
    classes = "，".join(f"{zh} {counts[code]} 件" for code, (zh, _) in RETENTION_CLASSES.items())
    listed_only = len(rows) - counts.total()
    notices = len(package["notices"])
    details = {
        "移交单位": package["organisation"],
        "全宗号": package["fonds"] or " ",  # left blank, for the archive to fill in
        "内容": f"{package['year']}年度{KIND_NAMES[package['kind']]}档案",
        "数量": f"共 {counts.total()} 件（{classes}），{sum(row.pages or 0 for row in rows)} 页",
        "仅列目录": f"{listed_only} 条" if listed_only else "",
        "缺漏说明": f"见{_CATALOGUE}的备考" if notices else "",
        "档案包": f"{bag_name(package)}.zip，解压后 {package['size']:,} 字节",
        "格式": "BagIt 1.0；PDF/A-2b 和 JSON；附件保持原格式",
        "校验值（SHA-256）": f"{package['digest']}\n即包内 {TAG_MANIFEST} 的 SHA-256 值",
        "载体类型、数量和编号": " ",
    }
    checks = [(f"{name}检验", "\n\n", "") for name in ("真实性", "完整性", "可用性", "安全性")]
    dated = "\n\n________年____月____日"
    checks += [(label, dated, dated) for label in ("经办人（签名）", "审核人（签名）")]
    checks.append(("单位（盖章）", "\n" * 8, ""))
    sections = [
        facts("", details),
        Section("检验与交接", columns=("项目", "移交单位", "接收单位"), rows=checks),
        Section("", "本表一式两份，移交单位和接收单位各存一份。"),
    ]
    title = "电子档案移交与接收登记表"
    return ArchivePdf(title, bag_name(package), sections).bytes()
