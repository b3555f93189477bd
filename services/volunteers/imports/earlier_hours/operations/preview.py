"""The totals of a file of earlier hours, and its warnings."""

from collections import Counter, defaultdict

from services.volunteers.imports.earlier_hours.domain import (
    DAY,
    MONTH,
    PLAUSIBLE_HOURS,
    UNDATED,
    YEAR,
    BankTotals,
    CarriedAccount,
    EarlierRow,
    RowWarning,
    Summary,
    wallet_change,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import Note, findings_of
from shared.imports.importer import ParsedRow
from shared.imports.rows import format_ranges

_MAX_LISTED_ROWS = 200
_MAX_SUBJECTS = 10
_LIMITS = tuple(PLAUSIBLE_HOURS[length] for length in (DAY, MONTH, YEAR, UNDATED))
# The Chinese and English text of each kind, in the order shown. A kind that is missing here is
# never shown. A remaining {} takes the *subjects*: the columns or cells concerned.
_WARNINGS = {
    "implausible": (
        "时长异常：一天超过 {} 小时、一月超过 {} 小时、一年超过 {} 小时，"
        "或未注明日期的超过 {} 小时。".format(*_LIMITS),
        "Unusually high: over {} hours in a day, {} in a month, {:,} in a year or {:,} without a "
        "date.".format(*_LIMITS),
    ),
    "overlaps_times": (
        "此人当天已有其他时长。起止时间重叠的部分不重复计入，实际计入的可能少于本表。",
        (
            "The volunteer has other hours on that day. Minutes that overlap them are not added, "
            "so less than these hours may be credited."
        ),
    ),
    "overlaps_recorded": (
        "本系统已有此人同一时期的服务记录，可能重复计算。",
        "The volunteer has recorded service in the same period, which may count twice.",
    ),
    "overlaps_imported": (
        (
            "此人同一时期的时长以前已导入过，但数字不同。如果本表是更正版，请先撤销原来的导入，"
            "再重新上传。"
        ),
        (
            "Different hours for this volunteer and period were imported before. If this file "
            "corrects them, undo that import and then upload this file again."
        ),
    ),
    "overlaps_file": (
        "本表中此人同一时期既有合计，又有明细，两者都会计入。如有重复，请跳过其中一种。",
        (
            "The file has both a total and other rows for this volunteer and period, and both "
            "will count. If they are the same hours, skip one."
        ),
    ),
    "identical": (
        "与前面某一行完全相同，两行都将计入。",
        "Identical to an earlier row. Both will count.",
    ),
    "merged": (
        "此人的两份档案已合并，本表为两份档案各列了相同的一行，只计一次。",
        (
            "The file has the same row under both of this volunteer's merged profiles. It will "
            "count once."
        ),
    ),
    "deceased": (
        "此人已登记去世，请核对时长是否为生前服务。",
        "The volunteer is recorded as deceased. Check that the hours are from before the death.",
    ),
    "own": (
        "这些是上传表格的人自己的时长，审核时请留意。",
        "These are the hours of the person who uploaded the file. Check them with care.",
    ),
    "earlier_balance": (
        "此人第一个累计数大于当次时长，说明此前还有时长。那部分不在本表中，不会导入。",
        (
            "The first running total is more than its row's hours, so there are earlier hours. "
            "They are not in this file and will not be imported."
        ),
    ),
    "running_differs": (
        "累计数与各行时长相加的结果不一致。",
        "The running total does not agree with the hours of the rows.",
    ),
    "balance_differs": (
        "表中的结转数（以前累计）与此人前面各行之和不一致。只导入多出的部分，且不记日期。",
        (
            "The hours brought forward differ from this volunteer's earlier rows. Only the "
            "excess is imported, without a date."
        ),
    ),
    "spans_years": (
        "这个合计包含多个年份，会计入总时长，但不计入任何一年的统计。",
        (
            "This total spans several years. It counts towards the volunteer's hours, but in no "
            "year's figures."
        ),
    ),
    "unused_hours": (
        "这些列像是时长，但不会导入：{}。如需导入，请在表格中该列的上方选择它的含义。",
        (
            "These columns look like hours but are not imported: {}. To import one, choose its "
            "meaning above the column."
        ),
    ),
    "total_row_differs": (
        "合计与读到的各行之和不一致：{}。请核对是否有隐藏、跳过或算错的行。",
        "A total is not the sum of the rows that were read: {}. Look for hidden or skipped rows.",
    ),
    "added": (
        "这些人还不在系统中，将为她们新建档案。即使时长被驳回，档案也会保留。",
        (
            "These people are not registered, so profiles are created for them. The profiles "
            "stay even if the hours are rejected."
        ),
    ),
    "corrected": (
        "表中后面的行更正（扣减）了这几笔存入，按扣减后的时长导入。",
        "A later row reduces these deposits, so the reduced hours are imported.",
    ),
    "figures_differ": (
        "存入减去支出不等于表中的余额。服务时长照常导入，余额暂不结转；改正后再次上传即可结转。",
        (
            "The deposits less the spending are not the sheet's balance. The hours are imported, "
            "but the balance is not. Correct it and upload the file again."
        ),
    ),
    "balance_held": (
        "此人有的行无法读取或未导入，余额暂不结转；改正后再次上传即可结转。",
        (
            "One of this person's rows cannot be read or is not imported, so the balance is not "
            "carried over. Correct it and upload the file again."
        ),
    ),
    "spending_incomplete": (
        "表中只有本期的支出，也没有余额，算不出还剩多少。服务时长照常导入，余额不结转。",
        (
            "The file has only this period's spending and no balance, so what is left is unknown. "
            "Only the hours are imported."
        ),
    ),
    "second_balance": (
        "此人在本表中有不止一个余额，这一行的余额不会转为时间币。",
        (
            "The file has more than one balance for this volunteer. This row's does not become "
            "time credits."
        ),
    ),
    "balance_exists": (
        "此人以前导入过余额，与本表的数字对不上。时间币保持不变，本表的余额暂不导入。",
        (
            "A balance was imported for this volunteer before, and this file does not follow on "
            "from it. Her time credits stay as they are."
        ),
    ),
    "overspent": (
        "支出多于存入，可能缺少以前的存入。余额暂不结转。",
        "More was spent than deposited, so deposits may be missing. No balance is carried over.",
    ),
    "overdrawn": (
        "此人的余额为负数。今后所得的时间币先用于抵扣，抵完才能兑换。",
        (
            "This volunteer's balance is negative. She can spend time credits once she has "
            "earned it back."
        ),
    ),
    "unlisted_opening": (
        "余额中含有本表之前存入的部分。余额全部结转，但那部分服务时长不在本表中，不会导入。",
        (
            "The balance includes deposits from before this file. All of it is carried over, but "
            "those hours of service are not in the file and are not imported."
        ),
    ),
    "points_left_out": (
        "这些列是积分而不是时长，不会导入：{}。",
        "These columns hold points rather than hours, and are not imported: {}.",
    ),
    "year_unknown": (
        "月份或日期没有年份，这些时长将不注明日期。如知道年份，请为所有行填写“年份”。",
        (
            "The months or days have no year, so these hours are undated. If you know it, give "
            "Year for all rows."
        ),
    ),
    "year_not_applied": (
        "这些数字可能是历年的总数，因此未采用标题中的年份。如只是当年的，请为所有行填写“年份”。",
        (
            "These may be the totals of all years, so the title's year was not applied. If they "
            "are that year's alone, give Year for all rows."
        ),
    ),
}


class Preview:
    """The running summary of a file."""

    def __init__(self) -> None:
        self._people: set[str] = set()
        self._years: Counter[str] = Counter()
        self._honorary = 0
        self._banked: set[str] = set()
        self._bank: BankTotals = {
            "people": 0,
            "served_minutes": 0,
            "spent_minutes": 0,
            "balance_minutes": 0,
            "wallet_minutes": 0,
        }
        # By kind of warning: its count, its row numbers by sheet, and its subjects as an ordered
        # set.
        self._counts: Counter[str] = Counter()
        self._listed: defaultdict[str, dict[str, list[int]]] = defaultdict(dict)
        self._subjects: defaultdict[str, dict[str, None]] = defaultdict(dict)
        self._noted: set[tuple[str, Note]] = set()

    def add_notes(self, row: ParsedRow) -> None:
        """Warn of what the interpretation found in a row, and once in its table."""
        findings = findings_of(row)
        if kind := findings.row_notes.get(row.number):
            self.warn(kind, row)
        for note in findings.notes:
            if (row.sheet, note) not in self._noted:
                self._noted.add((row.sheet, note))
                self._subjects[note.kind][note.subject] = None
                self.warn(note.kind, row._replace(number=note.row))

    def add(self, volunteer_id: str, row: EarlierRow) -> None:
        self._people.add(volunteer_id)
        self._years[(row["date"] or "")[:YEAR]] += row["minutes"]
        self._honorary += row["minutes"] if row["honorary"] else 0

    def add_banked(self, volunteer_id: str, carried: CarriedAccount | None) -> None:
        """Count somebody whose rows are a time bank's, and the balance if it is carried over."""
        self._banked.add(volunteer_id)
        if carried:
            self._people.add(volunteer_id)
            self._bank["people"] += 1
            self._bank["served_minutes"] += carried["account"]["served_minutes"]
            self._bank["spent_minutes"] += carried["account"]["spent_minutes"]
            self._bank["balance_minutes"] += carried["account"]["balance_minutes"]
            # This differs from the balance if an earlier import has carried over a part of it.
            self._bank["wallet_minutes"] += wallet_change(carried)

    def warn(self, kind: str, row: ParsedRow) -> None:
        self._counts[kind] += 1
        if self._counts[kind] <= _MAX_LISTED_ROWS:
            self._listed[kind].setdefault(row.sheet, []).append(row.number)

    def summary(self) -> Summary:
        years = sorted(self._years.items())
        summary: Summary = {
            "people": len(self._people),
            "minutes": self._years.total(),
            "honorary_minutes": self._honorary,
            "years": [{"year": year or None, "minutes": minutes} for year, minutes in years],
            "warnings": [self._warning(kind) for kind in _WARNINGS if self._counts[kind]],
        }
        if banked := len(self._banked & self._people):
            summary["banked_people"] = banked
        if self._bank["people"]:
            summary["bank"] = self._bank
        return summary

    def _warning(self, kind: str) -> RowWarning:
        count = self._counts[kind]
        zh, en = _WARNINGS[kind]
        sheets = self._listed[kind].items()
        rows = "; ".join(f"{sheet} {format_ranges(numbers)}".strip() for sheet, numbers in sheets)
        rows += " …" if count > _MAX_LISTED_ROWS else ""
        subjects = "; ".join([*self._subjects[kind]][:_MAX_SUBJECTS])
        zh = zh.format(subjects)
        en = en.format(subjects)
        return {"kind": kind, "count": count, "rows": rows, "zh": zh, "en": en}
