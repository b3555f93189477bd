"""A confidential case type that uses the features of shared/cases, for its tests and as a model."""

from dataclasses import replace

from shared.cases import (
    ATTACH,
    NOTE,
    Access,
    AccessRules,
    Anonymous,
    CaseField,
    CaseLink,
    CaseType,
    Deadline,
    Fact,
    Policy,
    Retention,
    RolePolicy,
    Sensitivity,
    Transition,
    calendar_days,
    minutes,
)
from shared.cases.custom_fields import FormSettings
from shared.cases.refusals import ActionNotAllowed

TEAMS = "consultation_teams"


class TeamPolicy(Policy):
    """An organisation's team handles its cases, and the teams above see their progress."""

    owner_field = "by"

    def rules(self, caller):
        if isinstance(caller.principal, Anonymous):
            receipt = caller.principal.credential
            return AccessRules(metadata=[{"receipt": receipt}] if receipt else [])
        person_id, replicas = {"$in": caller.person_ids}, caller.context.store.replicas
        own = self._teams(caller)
        paths = [row["path"] for row in replicas.organisations(own).values()]
        below = [row["_id"] for row in replicas.within(paths) if row["_id"] not in own]
        invitation = {"id": person_id, "until": {"$gte": caller.context.today.isoformat()}}
        return AccessRules(
            content=[{"organisation_id": {"$in": own}}, {"advisers": {"$elemMatch": invitation}}],
            on_request=[{"organisation_id": {"$in": below}}],
            metadata=[{"offered_to": {"$in": own}}],
            excluded=[{"accused_id": person_id}],
        )

    def check_create(self, caller, record):
        """Let anyone report."""

    def check_edit(self, caller, record):
        if record["organisation_id"] not in self._teams(caller):
            raise ActionNotAllowed

    check_export = check_edit

    def check_transition(self, caller, record, name, role):
        if name == "take_over":
            self.check_edit(caller, {"organisation_id": record.get("offered_to")})
        elif name != ("note" if caller.identity else "add"):
            self.check_edit(caller, record)

    def handled_organisations(self, caller):
        return self._teams(caller)

    def shared_transitions(self, caller):
        return () if caller.identity else ("answer",)

    def people_paths(self, caller):
        return ["/"] if self._teams(caller) else []

    def _teams(self, caller):
        teams = caller.context.store.database[TEAMS]
        person = caller.identity
        return teams.distinct("_id", {"members": person.volunteer_id}) if person else []


def store_receipt(change):
    if isinstance(change.principal, Anonymous):
        change.record["receipt"] = change.principal.credential


def count(change):
    record = change.record
    day = record.get("received_on") or record["at"].date().isoformat()
    category = next(iter(record.get("dangers", ())), "other")
    handled = Fact("handled", day, int(record["status"] == "closed"))
    change.set_facts([Fact("calls", day, category=category), handled])


def invite(change):
    adviser = {"id": change.values["adviser_id"], "until": change.values["until"]}
    change.record.setdefault("advisers", []).append(adviser)


ORGANISATION = CaseField(name="organisation_id", zh="受理单位", en="office", kind="organisation")
TEXT = CaseField(name="text", zh="说明", en="details", minimum=2, maximum=2000)
CUSTOM = FormSettings(custom=[CaseField(name="Remark", zh="备注", en="remark", required=False)])
CONSULTATIONS = CaseType(
    "consultation",
    ("咨询", "Consultations"),
    "consultations",
    confidential=True,
    policy=TeamPolicy(),
    number_prefix="咨",
    editable=True,
    fields=(
        ORGANISATION,
        CaseField(name="story", zh="反映的问题", en="story", minimum=1, maximum=5000),
        CaseField(
            name="name",
            zh="姓名",
            en="name",
            required=False,
            sensitivity=Sensitivity.MASKED,
            blind_index="name",
        ),
        CaseField(
            name="phone", zh="电话", en="phone", kind="phone", required=False, blind_index="phone"
        ),
        CaseField(
            name="dangers",
            zh="危险情形",
            en="dangers",
            kind="choices",
            required=False,
            choices={"minor": ("涉及未成年人", "Child at risk"), "violence": ("家暴", "Violence")},
        ),
        CaseField(name="aid", zh="救助金", en="aid", kind="money", required=False, maximum=100_000),
        CaseField(
            name="received_on",
            zh="收到日期",
            en="received",
            kind="date",
            required=False,
            blank=None,
            sensitivity=Sensitivity.METADATA,
        ),
        CaseField(
            name="accused_id", zh="回避人", en="accused", kind="person", required=False, blank=None
        ),
        CaseField(
            name="children",
            zh="子女",
            en="children",
            kind="members",
            required=False,
            maximum=5,
            members=(
                CaseField(name="name", zh="姓名", en="name", minimum=1, blind_index="name"),
                CaseField(name="age", zh="年龄", en="age", kind="number", maximum=17),
            ),
        ),
        CaseField(name="letter", zh="来信", en="letter", kind="file", required=False),
    ),
    list_fields=("name", "phone", "dangers"),
    states={
        "open": ("待受理", "New"),
        "accepted": ("办理中", "In progress"),
        "closed": ("已办结", "Closed"),
    },
    transitions=(
        Transition("accept", "受理", "Accept", target="accepted"),
        Transition(
            "answer",
            "答复",
            "Answer",
            target="closed",
            sources=("open", "accepted"),
            inputs=(TEXT,),
        ),
        Transition("reopen", "恢复", "Reopen", target="open", sources=("closed",), reopens=True),
        replace(NOTE, role="volunteer"),
        ATTACH,
        Transition("add", "补充", "Add", role="public", access=Access.METADATA, inputs=(TEXT,)),
        Transition("escalate", "上报", "Escalate", role="system"),
        Transition(
            "extend",
            "延期",
            "Extend",
            sources=("accepted",),
            inputs=(CaseField(name="days", zh="天数", en="days", kind="number", minimum=1), TEXT),
            on_apply=lambda change: change.extend_deadline("answer", change.values["days"]),
        ),
        Transition(
            "invite",
            "邀请顾问",
            "Invite adviser",
            inputs=(
                CaseField(name="adviser_id", zh="顾问", en="adviser", kind="person"),
                CaseField(name="until", zh="截止日期", en="last day", kind="date"),
            ),
            on_apply=invite,
        ),
        Transition(
            "offer",
            "转办",
            "Hand over",
            inputs=(replace(ORGANISATION, name="to_id"),),
            on_apply=lambda change: change.record.update(offered_to=change.values["to_id"]),
        ),
        Transition(
            "take_over",
            "接收",
            "Take over",
            access=Access.METADATA,
            when=lambda record: "offered_to" in record,
            on_apply=lambda change: change.move_to(change.record.pop("offered_to")),
        ),
    ),
    deadlines=(
        Deadline(
            "accept",
            "受理",
            "Acceptance",
            within=calendar_days(15),
            counted_from="received_on",
            met_by=("accept", "answer"),
        ),
        Deadline(
            "answer",
            "答复",
            "Answer",
            within=calendar_days(60),
            started_by=("accept",),
            met_by=("answer",),
            max_extension_days=30,
        ),
        Deadline(
            "alert",
            "上报",
            "Escalation",
            within=minutes(30),
            applies=lambda record: bool(record.get("dangers")) and record["status"] == "open",
            met_by=("escalate",),
            repeats=True,
        ),
    ),
    retention=Retention(
        expires=lambda record: not record["accepted"],
        involves_child=lambda record: "minor" in record.get("dangers", ()),
    ),
    on_create=store_receipt,
    on_save=count,
    load_form_settings=lambda collection, path, context: CUSTOM,
)
ERRANDS = CaseType(
    "errand",
    ("代办事项", "Errands"),
    "errands",
    policy=RolePolicy(),
    fields=(
        ORGANISATION,
        CaseField(name="source_id", zh="来源", en="source", kind="case", required=False),
    ),
    links={"source_id": CaseLink(CONSULTATIONS, "/desk/consultations")},
    states={"open": ("进行中", "Open")},
    transitions=(NOTE,),
)
