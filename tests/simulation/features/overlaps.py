"""One woman's service on one day is recorded several times: by check-in, sheet and spreadsheet.

A minute counts once: her hours equal the union of the times that the standing records state, in
whichever order they were entered, corrected or reversed. The imports stay, so that the other
features merge, void and correct what overlaps them.

A row without times adds only what exceeds the recorded minutes, but for the records that the office
calls other service: at the upload, or about an anomaly. An answer follows the corrections of the
records that it is about, and says nothing of later ones.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from services.hours.core.ledger.domain.imported import active_imports, imported_minutes, is_timed
from services.hours.core.ledger.domain.times import to_epoch_minute
from tests.simulation.feature import Feature
from tests.simulation.features.attendance import serve
from tests.simulation.features.duties import responsible
from tests.simulation.features.ledger import (
    account_of,
    active_credits,
    as_csv,
    next_time,
    run_import,
)
from tests.simulation.features.past_corrections import approve_correction, note_batch
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation

feature = Feature(needs=["past_corrections"])

_LAW = "A minute counts once"
_REASON = "已对照签到表核对"
_HOUR = timedelta(hours=1)
_TIMES = {"9 to 11": (9, 11), "10 to 12": (10, 12), "9 to 12": (9, 12), "13 to 15": (13, 15)}
_STEPS = ("import", "import", "fuller import", "sheet", "sheet", "correction", "undo", "reversal")
_UNTIMED_STEPS = ("untimed import", "untimed import", "decision")
_ANSWERS = {"same": "decline", "other": "dismiss"}  # each with its decision about an anomaly
_STEP_COUNT = 6


@dataclass
class _Record:
    """A check-in, a batch or an import, with the times that it states by title."""

    kind: str
    id: str
    times: dict[str, tuple[datetime, datetime]]
    shift_id: str = ""
    undo: tuple[str, dict] | None = None  # its latest correction, and the times before that
    minutes: int = 0  # of an untimed import, whose ``times`` are those that it is said to repeat
    answers: dict[str, str] = field(default_factory=dict)  # of an untimed import, by record id


def _minutes_of(times):
    return {minute for pair in times for minute in range(*map(to_epoch_minute, pair))}


class _Day:
    """Enters and changes the records of one woman's day. Each method may find nothing to do."""

    def __init__(self, county, person, organisation, midnight):
        self._county, self._person, self._organisation = county, person, organisation
        self._midnight = midnight
        self._zone = county.system.contexts["hours"].zone
        self._recorder, self._approver = responsible(
            county, "coordinator", organisation.id, person.id
        )[:2]
        self.records: list[_Record] = []

    def _locate(self, hours):
        return tuple(self._midnight + hour * _HOUR for hour in _TIMES[hours])

    def _latest(self, kind):
        return next((row for row in self.records[::-1] if row.kind == kind), None)

    def check_in(self):
        county = self._county
        county.wait_until(self._midnight + 9 * _HOUR)
        activity = serve(county, self._recorder, self._organisation, [self._person])
        county.bus.settle()
        for credit in active_credits(county):
            if credit["activity_id"] == activity["activity_id"]:
                times = {"": (credit["window"]["start"], credit["window"]["end"])}
                self.records.append(_Record("check-in", credit["_id"], times))

    def import_file(self, hours, *, is_fuller):
        county, earlier = self._county, self._latest("import")
        number = len(county.things("timed import"))
        times = earlier.times.copy() if earlier and is_fuller else {}
        times[f"河堤清扫{number}"] = self._locate(hours)
        table = [("志愿者编号", "活动名称", "服务日期", "开始时间", "结束时间")]
        for title, pair in times.items():
            start, end = (moment.astimezone(self._zone) for moment in pair)
            table.append((self._person.number, title, start.date(), f"{start:%R}", f"{end:%R}"))
        form = {"organisation_id": self._organisation.id, "source": f"值班记录{number}号"}
        job = run_import(county, self._recorder, "hours", "hours.csv", as_csv(table), **form)
        county.add("timed import", job["id"], person=self._person.id, times=[*times.values()])
        county.call(self._approver, f"POST imports/hours/{job['id']}/approve")
        self.records.append(_Record("import", job["id"], times))

    def _list_times(self, *kinds):
        return [pair for row in self.records if row.kind in kinds for pair in row.times.values()]

    def _list_recorded(self, row, *answers):
        """List the check-ins and sheets that have one of these answers; None stands for none."""
        recorded = (record for record in self.records if record.kind in ("check-in", "sheet"))
        return [record for record in recorded if row.answers.get(record.id) in answers]

    def _answer(self, row, answer):
        for record in self._list_recorded(row, None):
            row.answers[record.id] = answer
            if answer == "same":
                row.times[record.id] = record.times[""]

    def _count_untimed(self, row, *answers):
        """Return what the row adds if it repeats the records with these answers."""
        recorded = _minutes_of(self._list_times("check-in", "sheet"))
        imported = _minutes_of(self._list_times("import")) - recorded
        repeated = _minutes_of(record.times[""] for record in self._list_recorded(row, *answers))
        return max(0, row.minutes - len(repeated | (imported & _minutes_of(row.times.values()))))

    def import_untimed(self, hours, answer):
        if self._latest("untimed import"):
            return
        county = self._county
        number = len(county.things("timed import"))
        start, end = _TIMES[hours]
        day, title = self._midnight.astimezone(self._zone).date(), f"敬老探访{number}"
        table = [("志愿者编号", "活动名称", "服务日期", "服务时长（小时）")]
        table.append((self._person.number, title, day, end - start))
        is_asked = bool(self._list_times("check-in", "sheet"))
        form = {"organisation_id": self._organisation.id, "source": f"值班记录{number}号"}
        form["answers"] = {f"recorded {day} {title}": answer} if is_asked else None
        job = run_import(county, self._recorder, "hours", "hours.csv", as_csv(table), **form)
        county.add("timed import", job["id"], person=self._person.id, times=[])
        county.call(self._approver, f"POST imports/hours/{job['id']}/approve")
        self.records.append(_Record("untimed import", job["id"], {}, minutes=(end - start) * 60))
        if is_asked:
            self._answer(self.records[-1], answer)

    def decide(self, answer):
        record = self._latest("untimed import")
        if not record or not self._list_recorded(record, None):
            return
        if not self._count_untimed(record, "same"):  # nothing of it is in doubt
            return
        county = self._county
        county.wait_until(county.now + timedelta(minutes=2))
        county.bus.settle(all_jobs=True)
        query = {"kind": "same_day_import", "status": "open", "people": self._person.id}
        query["facts.day"] = f"{self._midnight.astimezone(self._zone):%F}"
        if not (finding := county.db.hours["findings"].find_one(query)):
            county.report(Violation(_LAW, "nobody is asked about held minutes", f"{self._person}"))
            return
        route = f"POST findings/{finding['_id']}/{_ANSWERS[answer]}"
        county.call(self._approver, route, reason=_REASON)
        self._answer(record, answer)

    def enter_sheet(self, hours):
        county = self._county
        start, end = self._locate(hours)
        fields = {"title": "河堤清扫", "kind": "环保", "organisation_id": self._organisation.id}
        fields |= {"start": start.isoformat(), "end": end.isoformat()}
        activity = county.call(self._recorder, "POST activities/held", **fields)
        shift_id = activity["shifts"][0]["shift_id"]
        county.add("activity", activity["activity_id"])
        county.add("shift", shift_id)
        lines = [{"shift_id": shift_id, "volunteer_id": self._person.id}]
        batch = county.call(self._recorder, "POST attendances/batches", lines=lines, reason=_REASON)
        if approve_correction(county, note_batch(county, batch)):
            self.records.append(_Record("sheet", batch["batch_id"], {"": (start, end)}, shift_id))

    def correct(self):
        if not (sheet := self._latest("sheet")):
            return
        county = self._county
        row = county.db.activities["sign_ups"].find_one({"shift_id": sheet.shift_id})
        [interval] = [interval for interval in row["intervals"] if not interval["void"]]
        start, end = sheet.times[""]
        end -= _HOUR / 4
        line = {"attendance_id": interval["attendance_id"], "check_out_at": end.isoformat()}
        body = {"shifts": [{"shift_id": sheet.shift_id}], "lines": [line], "reason": _REASON}
        batch = county.call(self._recorder, "POST attendances/corrections", **body)
        if approve_correction(county, note_batch(county, batch)):
            sheet.undo, sheet.times = (batch["batch_id"], sheet.times), {"": (start, end)}

    def undo(self):
        sheet = self._latest("sheet")
        if sheet and sheet.undo:
            (batch_id, times), sheet.undo = sheet.undo, None
            route = f"POST attendances/corrections/{batch_id}/undo"
            undoing = note_batch(self._county, self._county.call(self._recorder, route))
            if approve_correction(self._county, undoing):
                sheet.times = times

    def reverse_first(self):
        if self.records:
            record = self.records.pop(0)
            prefix = {"check-in": "journals", "sheet": "back-entries/batches"}
            route = f"POST {prefix.get(record.kind, 'imports/hours')}/{record.id}/reverse"
            self._county.call(self._approver, route, reason="记录有误")

    def count_minutes(self):
        recorded = _minutes_of(self._list_times("check-in", "sheet"))
        imported = _minutes_of(self._list_times("import"))
        timed = len(recorded | imported)
        if not (row := self._latest("untimed import")):
            return timed
        return timed + self._count_untimed(row, "same", None)


def _has_default_rules(county):
    return not any(" POST rules" in text for text in county.writes)


@feature.action(weight=5)
def record_several_times(county, turn):
    plain = people_where(county, {"status": "active", "merged_into": None})
    person = turn.pick("person", [row for row in plain if not row.role])
    home = county.current_organisation(county.profile(person)["organisation_id"])
    offices = [
        row
        for row in county.organisations
        if row.id in home["path"] and responsible(county, "coordinator", row.id, person.id)[1:]
    ]
    organisation = turn.pick("organisation", offices)
    has_check_in = turn.chance("checked in")
    answer = turn.pick("answer", _ANSWERS)
    kinds = (*_STEPS, *_UNTIMED_STEPS)
    steps = [
        (turn.pick(f"step {number}", kinds), turn.pick(f"times {number}", _TIMES))
        for number in range(turn.pick("steps", range(1, _STEP_COUNT + 1)))
    ]
    story = [
        f"{step} {hours}" if step.endswith(("import", "sheet")) else step for step, hours in steps
    ]
    turn.say(f"{person}'s day is recorded: {', '.join(['check-in'] * has_check_in + story)}")
    midnight = next_time(county, 0)
    county.wait_until(midnight + 8 * _HOUR)
    county.bus.settle(all_jobs=True)
    day = _Day(county, person, organisation, midnight)
    if has_check_in:
        day.check_in()
    county.wait_until(midnight + 16 * _HOUR)
    county.bus.settle(all_jobs=True)
    before = account_of(county, person.id)["minutes"] - day.count_minutes()
    for step, hours in steps:
        if step == "untimed import":
            day.import_untimed(hours, answer)
        elif step == "decision":
            day.decide(answer)
        elif step.endswith("import"):
            day.import_file(hours, is_fuller=step == "fuller import")
        elif step == "sheet":
            day.enter_sheet(hours)
        else:
            {"correction": day.correct, "undo": day.undo, "reversal": day.reverse_first}[step]()
        county.bus.settle()
        gained, stated = account_of(county, person.id)["minutes"] - before, day.count_minutes()
        if gained != stated and _has_default_rules(county):
            kind = f"{'too many' if gained > stated else 'too few'} minutes count after the {step}"
            county.report(Violation(_LAW, kind, f"{person} has {gained} of {stated} minutes."))
            return


def list_timed_credits(county):
    """Return the unreversed ledger entries of this feature's imports."""
    query = {"import_id": {"$in": [thing.id for thing in county.things("timed import")]}}
    return active_imports(county.db.hours["journals"].find(query))


@feature.check
def imports_add_only_unrecorded_minutes(county):
    """Compare each woman's imported minutes with the times that nothing else has credited."""
    approved = county.db.volunteers["hour_imports"].distinct("_id", {"status": "approved"})
    stated, recorded, imported = defaultdict(set), defaultdict(set), defaultdict(int)
    for thing in county.things("timed import"):
        holder = county.holder(county.person(thing.facts["person"]))
        # A merge with a coordinator may show that she approved her own hours.
        if thing.id in approved and not holder.role:
            stated[holder.id] |= _minutes_of(thing.facts["times"])
    for credit in active_credits(county) if stated else ():
        if not credit["short"]:
            recorded[credit["volunteer_id"]] |= _minutes_of([credit["window"].values()])
    for credit in filter(is_timed, list_timed_credits(county)):
        imported[credit["volunteer_id"]] += imported_minutes(credit)
    for person_id, minutes in stated.items():
        if imported[person_id] != (expected := len(minutes - recorded[person_id])):
            kind = "imported minutes differ from the time that is not recorded"
            detail = f"{county.label_of(person_id)} has {imported[person_id]} of {expected}."
            yield Violation(_LAW, kind, detail)
