"""Empty templates of the kinds that platforms and counties send, with made-up example rows."""

import io
import zipfile
from collections.abc import Callable

from PIL import Image
from xlsxwriter import Workbook

EXAMPLE_NAME = "钱示范"
EXAMPLE_NUMBER = "330621198001010019"
EXAMPLE_PHONE = "13912345678"
SECRETS = (EXAMPLE_NAME, EXAMPLE_NUMBER, EXAMPLE_PHONE)
HEADINGS = ["序号", "姓名", "身份证号", "服务日期", "服务时长（小时）"]
EXAMPLE = [1, EXAMPLE_NAME, EXAMPLE_NUMBER, "2020-01-01", 3]
TEMPLATES: dict[str, Callable[[], bytes]] = {}


def template(draw: Callable[[Workbook], None]) -> Callable[[], bytes]:
    """Register a function that draws a template, and make it return the file."""
    TEMPLATES[draw.__name__] = lambda: build(draw)
    return TEMPLATES[draw.__name__]


def build(draw: Callable[[Workbook], None]) -> bytes:
    out = io.BytesIO()
    with Workbook(out, {"in_memory": True}) as book:
        draw(book)
    return out.getvalue()


def _opened(data: bytes) -> zipfile.ZipFile:
    return zipfile.ZipFile(io.BytesIO(data))


def read_parts(data: bytes) -> dict[str, str]:
    """Return a workbook's parts as text."""
    with _opened(data) as archive:
        return {name: archive.read(name).decode(errors="ignore") for name in archive.namelist()}


def replace_in_part(data: bytes, path: str, old: str, new: str) -> bytes:
    out = io.BytesIO()
    with _opened(data) as archive, zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as changed:
        assert old.encode() in archive.read(path)
        for name in archive.namelist():
            content = archive.read(name)
            changed.writestr(
                name, content.replace(old.encode(), new.encode()) if name == path else content
            )
    return out.getvalue()


def _add_sheet(book: Workbook, name: str = "时长"):
    sheet = book.add_worksheet(name)
    sheet.set_column(0, 0, 6)
    sheet.set_column(1, 9, 20)
    sheet.set_paper(9)
    sheet.fit_to_pages(1, 0)
    return sheet


def _formats(book: Workbook):
    cell = {"border": 1, "align": "center", "valign": "vcenter"}
    heading = book.add_format({**cell, "bold": True, "bg_color": "#DDEBF7", "text_wrap": True})
    return heading, book.add_format(cell)


def _rule(sheet, rows: range, width: int, style) -> None:
    for row in rows:
        sheet.write_row(row, 0, [None] * width, style)


@template
def plain(book: Workbook) -> None:
    _add_sheet(book).write_row(0, 0, HEADINGS)


@template
def county_form(book: Workbook) -> None:
    """A title, an example in red, five ruled rows, a total, and signatures beside a seal."""
    sheet = _add_sheet(book, "统计 表")
    heading, cell = _formats(book)
    title = book.add_format({"bold": True, "size": 18, "align": "center"})
    sheet.merge_range("A1:E1", "巾帼志愿服务时长统计表", title)
    sheet.write("A2", "填报单位（盖章）：")
    sheet.write_row("A3", HEADINGS, heading)
    sheet.write_row("A4", EXAMPLE, book.add_format({"border": 1, "color": "red"}))
    _rule(sheet, range(4, 9), 5, cell)
    sheet.merge_range("A9:D9", "合计", cell)
    sheet.write_formula("E9", "=SUM(E4:E8)", cell, 3)
    sheet.write_row("A11", ["填表人：", None, "负责人："])
    sheet.merge_range("A12:E12", "注：每月5日前报区妇联。", book.add_format())
    seal = io.BytesIO()
    Image.new("RGB", (30, 30), "red").save(seal, "PNG")
    sheet.insert_image("E11", "seal.png", {"image_data": seal})
    sheet.data_validation("E4:E8", {"validate": "decimal", "criteria": ">", "value": 0})
    sheet.print_area("A1:E12")
    sheet.repeat_rows(2)


@template
def two_row_headings(book: Workbook) -> None:
    sheet = _add_sheet(book)
    heading, cell = _formats(book)
    for letter, text in {"A": "序号", "B": "姓名", "E": "时长\n（分钟）"}.items():
        sheet.merge_range(f"{letter}1:{letter}2", text, heading)
    sheet.merge_range("C1:D1", "服务时间", heading)
    sheet.write_row("C2", ["开始", "结束"], heading)
    _rule(sheet, range(2, 6), 5, cell)
    sheet.write_column("A3", [1, 2, 3, "…"], cell)


@template
def platform_import(book: Workbook) -> None:
    """Instructions, field keys, an example, and choices from a hidden sheet."""
    sheet = _add_sheet(book, "导入数据")
    heading, _ = _formats(book)
    sheet.set_column("E:E", 14, book.add_format({"num_format": "yyyy/m/d"}))
    note = f"填写说明：身份证号如 {EXAMPLE_NUMBER}"
    sheet.merge_range("A1:G1", note, book.add_format({"color": "red"}))
    headings = ["*姓名", "性别", "*证件号码", "手机号", "服务日期", "*服务时长", "项目编号"]
    sheet.write_row("A2", headings, heading)
    sheet.write_row("A3", ["name", "sex", "idCard", "phone", "day", "hours", "projectId"])
    sheet.write_row("A4", ["必填", "请选择", "必填", "选填", "必填", "必填", "必填"])
    sheet.write_row("A5", [EXAMPLE_NAME, "女", EXAMPLE_NUMBER, EXAMPLE_PHONE, 43831, 2, "P1"])
    sheet.write("H5", f"← {EXAMPLE_NAME}为示例")
    sheet.write_comment("A5", f"{EXAMPLE_NAME}是示例")
    sheet.write_url("D5", f"https://example.org/{EXAMPLE_PHONE}", string=EXAMPLE_PHONE)
    sheet.data_validation("B5:B6", {"validate": "list", "source": "=选项!$A$1:$A$2"})
    choices = book.add_worksheet("选项")
    choices.write_column("A1", ["男", "女"])
    choices.hide()


@template
def row_formulas(book: Workbook) -> None:
    sheet = _add_sheet(book)
    heading, cell = _formats(book)
    sheet.write_row("A1", ["行", "姓名", "时长", "积分"], heading)
    _rule(sheet, range(1, 4), 4, cell)
    for row in (2, 3):
        sheet.write_formula(f"A{row}", "=ROW()-1", cell)
        sheet.write_formula(f"D{row}", f"=C{row}*$G$1", cell)
    sheet.write_row("F1", ["每小时积分", 10])
    sheet.write("B4", "合计", cell)
    sheet.write_formula("D4", "=SUM(D2:D3)", cell)


@template
def several_sheets(book: Workbook) -> None:
    """Instructions, a filled-in sample, the sheet to fill, and a summary that refers to it."""
    _add_sheet(book, "填写说明").write_column("B1", ["姓名", "须与证件一致", "服务时长"])
    sample = _add_sheet(book, "示例")
    sample.write_row("A1", HEADINGS)
    sample.write_row("A2", EXAMPLE)
    sheet = _add_sheet(book, "明细")
    heading, cell = _formats(book)
    sheet.write_row("A1", HEADINGS, heading)
    _rule(sheet, range(1, 4), 5, cell)
    sheet.write("A4", "合计", cell)
    summary = _add_sheet(book, "汇总")
    summary.write_formula("B1", "=SUM(明细!E2:E3)")
    summary.write_formula("B2", "=明细!E4")
    summary.write_formula("B3", "=示例!B2", None, EXAMPLE_NAME)


@template
def excel_table(book: Workbook) -> None:
    columns = [{"header": heading} for heading in HEADINGS]
    columns[0]["total_string"] = "汇总"
    columns[4]["total_function"] = "SUBTOTAL(109,Table1[服务时长（小时）])"
    options = {"columns": columns, "data": [EXAMPLE], "total_row": True}
    _add_sheet(book).add_table("A1:E4", options)


@template
def wide_cells(book: Workbook) -> None:
    """The activity takes two merged columns in every row."""
    sheet = _add_sheet(book)
    heading, cell = _formats(book)
    sheet.write_row("A1", ["序号", "姓名", None, None, "服务时长"], heading)
    sheet.merge_range("C1:D1", "活动名称", heading)
    _rule(sheet, range(1, 3), 5, cell)
    sheet.merge_range("C2:D2", "", cell)
    sheet.merge_range("C3:D3", "", cell)
    sheet.merge_range("A4:E5", "审核意见：", cell)


@template
def list_beside(book: Workbook) -> None:
    """The table starts at B3, and a list of choices stands beside it."""
    sheet = _add_sheet(book)
    heading, _ = _formats(book)
    sheet.write_row("B3", ["姓名", "服务类别", "服务时长"], heading)
    sheet.write_column("G3", ["可选", "助老", "环保"])
    sheet.data_validation("C4:C5", {"validate": "list", "source": "=$G$4:$G$5"})
    too_long = {"type": "cell", "criteria": ">", "value": 8, "format": heading}
    sheet.conditional_format("D4:D5", too_long)


@template
def english_1904(book: Workbook) -> None:
    book.date_1904 = True
    sheet = _add_sheet(book, "Hours")
    sheet.set_column("C:C", 14, book.add_format({"num_format": "d mmm yyyy"}))
    sheet.set_column("D:E", 10, book.add_format({"num_format": "hh:mm"}))
    sheet.write_row("A1", ["No.", "Full name", "Date", "Start time", "End time", "Hours"])
    sheet.protect()


def csv_with_total() -> bytes:
    rows = ["志愿服务时长表", ",".join(HEADINGS), ",".join(map(str, EXAMPLE)), "", "合计,,,,3"]
    return "\r\n".join(rows).encode("gb18030")


def csv_with_semicolons() -> bytes:
    return "姓名;手机号;服务时长\n".encode()


TEMPLATES |= {"csv_with_total": csv_with_total, "csv_with_semicolons": csv_with_semicolons}
