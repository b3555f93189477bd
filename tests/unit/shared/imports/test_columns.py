"""Parse cells and mapping files, and explain whatever cannot be read.

A ``Column`` is a field that an import expects; ``column.value(text, date_formats)`` parses one
cell. A mapping file (TOML or JSON) says how to fill the fields from another system's table, where
{NAME} stands for the cell under that heading.
"""

import json
from typing import Any

import pytest

from shared.imports.choices import BadMapping
from shared.imports.columns import (
    CellFailed,
    CellMissing,
    CellShortened,
    CellTooLong,
    CellUnreadable,
    Column,
    parse_code,
    parse_count,
    parse_list,
    parse_number,
    parse_yes_no,
    text_up_to,
)
from shared.imports.extraction import extract_table
from shared.imports.mapping import FieldMap, TwinsDiffer, check_header, read_rules
from shared.imports.reading.meanings import ColumnsMissing
from shared.spreadsheets import write_csv


def column(name: str, **more: Any) -> Column:
    """Return a column whose headings are "<name>中" in Chinese and "<name> en" in English."""
    return Column(name, f"{name}中", f"{name} en", "", "", **more)


NAME, SEX = column("name", required=True), column("sex", choices={"female": ("女", "Female")})
COLUMNS = (NAME, SEX, column("source"), column("address"))


@pytest.mark.parametrize(
    ("parse", "text", "value"),
    [
        (parse_count, "１２", 12),
        (parse_count, "12.0", 12),
        (parse_count, "20人", 20),
        (parse_count, "1,000", 1000),
        (parse_number, "-73.9", -73.9),
        (parse_number, "2,5", 2.5),
        (parse_number, "3.005E+01", 30.05),
        (parse_list, "急救、手语; driving,", ["急救", "手语", "driving"]),
        (parse_yes_no, "是", True),
        (parse_yes_no, "√", True),
        (parse_yes_no, "No", False),
        (parse_code, "'330603197908210025", "330603197908210025"),
        (parse_code, "３３０６０３", "330603"),
        (parse_code, "330603.0", "330603"),
        (parse_code, "13,900,070,002", "13900070002"),
        (parse_code, "3.30603197908210025E+17", "330603197908210025"),
        (text_up_to(99), "第①期（30㎡，½）", "第①期（30㎡，½）"),
    ],
)
def test_cells_are_read_as_people_write_them(parse: Any, text: str, value: Any) -> None:
    assert column("x", parse=parse).value(text, ()) == value


@pytest.mark.parametrize(
    ("parse", "text", "refusal"),
    [
        (parse_count, "-1", CellUnreadable),
        (parse_count, "2.5", CellUnreadable),
        (parse_count, "1e99", CellUnreadable),
        (parse_count, "20-30", CellUnreadable),
        (parse_number, "nan", CellUnreadable),
        (parse_number, "inf", CellUnreadable),
        (parse_number, "1,234", CellUnreadable),  # a thousand and more, or one and a bit
        (parse_yes_no, "maybe", CellUnreadable),
        (text_up_to(3), "four", CellTooLong),
        (text_up_to(99), "#REF!", CellFailed),
        (parse_code, "#DIV/0!", CellFailed),
        (parse_code, "1.10101E+17", CellShortened),
        (parse_code, "1.39E+10", CellShortened),
    ],
)
def test_an_unreadable_cell_is_refused_with_its_column(parse: Any, text: str, refusal: Any) -> None:
    with pytest.raises(refusal) as refused:
        column("x", parse=parse).value(text, ())
    assert refused.value.field == "x"


def test_an_identity_number_rounded_to_15_digits_is_refused() -> None:
    """One in eleven has a valid checksum by chance, and is refused too."""
    for born in range(19800101, 19800132):
        with pytest.raises(CellShortened):
            parse_code(f"110101{born}2000")
    assert parse_code("110101198002010020") == "110101198002010020"
    assert parse_code("330603100000") == "330603100000"


def test_a_choice_accepts_its_value_and_both_labels() -> None:
    assert [SEX.value(text, ()) for text in ("female", "女", " FEMALE ")] == ["female"] * 3
    with pytest.raises(CellUnreadable, match="Female"):
        SEX.value("其他", ())


def test_empty_cells_are_missing_values() -> None:
    assert SEX.value("  ", ()) is None
    with pytest.raises(CellMissing):
        NAME.value("　", ())
    assert SEX.value("/", ()) is None


def test_template_headings_need_no_mapping() -> None:
    header = ("n a me中*", "SEX EN（必填）", "other")
    [row] = extract_table(COLUMNS, None, ("a.csv", write_csv(header, [("Li", "女", "?")]))).rows
    assert row.field_map.text("name", row.cells) == "Li"
    assert row.field_map.names("sex") == ["SEX EN（必填）"]
    with pytest.raises(ColumnsMissing, match="name en"):
        extract_table(COLUMNS, None, ("a.csv", write_csv(["sex"], [["女"]])))


MAPPING = """
dates = ["%d/%m/%Y"]
[fields]
name = "{FIRST} {LAST}"
source = "club"
address = [{ in = "PLACE", after = "at '", before = "'" }, "{TOWN}, UK", "unknown"]
sex = "{G}"
[values.sex]
F = "female"
"" = "female"
"""
HEADER = ("FIRST", "LAST", "PLACE", "TOWN", "G")


def mapped(data: bytes, header: tuple[str, ...] = HEADER) -> FieldMap:
    """Read a mapping file, and check it against the table's header."""
    mapping, _ = read_rules(data, COLUMNS)
    check_header(mapping, header)
    return mapping


@pytest.mark.parametrize(
    ("cells", "texts"),
    [
        (("Ann", "Lee", "x at '1 High St' y", "", "f"), ("Ann Lee", "1 High St", "female")),
        (("Cher", "", "nowhere", "Leeds", ""), ("Cher", "Leeds, UK", "female")),
        (("", "", "", "", "M"), ("", "unknown", "M")),
        (("{LAST}", "x", "", "", "M"), ("{LAST} x", "unknown", "M")),
    ],
)
def test_a_mapping_combines_falls_back_cuts_and_translates(
    cells: tuple[str, ...], texts: tuple[str, ...]
) -> None:
    """``cells`` follow HEADER, and ``texts`` are the resulting name, address and sex."""
    mapping = mapped(MAPPING.encode())
    row = dict(zip(HEADER, cells, strict=True))
    assert tuple(mapping.text(n, row) for n in ("name", "address", "sex")) == texts
    assert mapping.text("source", row) == "club"
    assert mapping.dates == ["%d/%m/%Y"]


def test_a_mapping_can_filter_rows() -> None:
    text = '[fields]\nname = "{FIRST}"\n[where]\nG = "*"\nTOWN = ["Leeds", "York"]'
    mapping = mapped(text.encode())
    rows = [("f", "Leeds"), ("", "York"), ("f", "Bath"), ("m", "York")]
    assert [mapping.includes_row({"G": g, "TOWN": t}) for g, t in rows] == [
        True,
        False,
        False,
        True,
    ]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_mapping_can_be_json(encoding: str) -> None:
    data = json.dumps({"fields": {"name": "{FIRST}"}}).encode(encoding)
    assert mapped(data).names("name") == ["FIRST"]


def test_a_single_cell_keeps_its_lines() -> None:
    mapping = mapped(b'[fields]\nname = "{FIRST}"\nsource = "{FIRST} {LAST}"')
    cells = {"FIRST": "one\n  two", "LAST": ""}
    assert (mapping.text("name", cells), mapping.text("source", cells)) == ("one\n  two", "one two")


def test_columns_with_the_same_name_must_agree() -> None:
    mapping = mapped(b'[fields]\nname = "{ID}"', ("ID", "ID (2)"))
    assert mapping.text("name", {"ID": "1", "ID (2)": "1"}) == "1"
    with pytest.raises(TwinsDiffer):
        mapping.text("name", {"ID": "1", "ID (2)": "2"})


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("dates = []", "fields"),
        ("[fields", "Expected"),
        ('fields = "x"', "names and values"),
        ("[fields]\nname = 3", "3"),
        ('[fields]\nnickname = "{FIRST}"', "nickname"),
        ('[fields]\nname = "{NOWHERE}"', "NOWHERE"),
        ('[fields]\nname = "{FIRST}"\n[values.sex]\nF = "female"', "sex"),
        ('[fields]\nname = { in = "FIRST", match = ".*" }', "match"),
        ('[fields]\nname = { in = "FIRST", after = 3 }', "3"),
        ('[fields]\nname = { in = "FIRST", after = "" }', "FIRST"),
        ('[fields]\nname = "{FIRST}"\n[extra]\n', "extra"),
        ('[fields]\nname = "{FIRST}"\n[where]\nZIP = "*"', "ZIP"),
        ('where = 5\n[fields]\nname = "{FIRST}"', "names and values"),
        ('dates = 5\n[fields]\nname = "{FIRST}"', "iterable"),
        ("\x00\x01", ""),
        ("[" * 100_000, ""),
        ('{"fields":' * 100_000, ""),
    ],
)
def test_an_invalid_mapping_is_refused_with_the_reason(text: str, reason: str) -> None:
    with pytest.raises(BadMapping) as refused:
        mapped(text.encode())
    assert reason in refused.value.text("en")
    assert refused.value.field == "mapping"
