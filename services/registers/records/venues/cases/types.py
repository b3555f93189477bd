"""The types of venue that an office defines for itself and those below it."""

from dataclasses import replace

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.core.figures.cases.indicators import InheritedPolicy, organisations_in_view
from services.registers.records.venues import domain, store
from shared.cases import CaseChange, CaseField, CaseType, Layout, Transition
from shared.cases.fields import Options
from shared.pages import t
from shared.security.auth import Identity

TYPES_URL = "/desk/venue-types"


def type_options(by: Identity, context: Context) -> Options:
    """List the types that any of the caller's organisations may use."""
    ids = organisations_in_view(by.paths("organiser"), context)
    types = domain.with_presets(store.types_defined_by(context.store.database, ids))
    return [(value, t(row.zh, row.en)) for value, row in types.items()]


def _save_type(change: CaseChange) -> None:
    record = change.record
    before = change.before
    context = change.context
    database = context.store.database
    store.lock_types(database, change.session)
    if record["status"] != "open":
        return
    if before and before["is_shelter"] != record["is_shelter"]:
        raise domain.ShelterTypeFixed(field="is_shelter")
    ids = organisations_in_view([context.store.replicas.path_of(record)], context)
    defined = store.types_defined_by(database, ids, change.session)
    others = [row for row in defined if row.id != record["_id"]]
    domain.check_type_name(record["title"], others, is_shelter=record["is_shelter"])
    if before and before["title"] != record["title"]:
        store.rename_type(database, record["_id"], record["title"], change.session)


VENUE_TYPES = CaseType(
    "venue_type",
    ("阵地类型", "Venue types"),
    store.TYPES,
    noun=("自定类型", "custom venue type"),
    fields=(
        CaseField(name="title", zh="名称", en="name", kind="text", minimum=2, maximum=30),
        replace(
            ORGANISATION_FIELD,
            hint=(
                "该组织及其下级登记阵地时都可以选这个类型。",
                "This organisation and those below it can give their venues this type.",
            ),
        ),
        CaseField(
            name="is_shelter",
            zh="属于庇护场所",
            en="shelter",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                "勾选后，这类阵地不对外公开，系统也不保存其地址。此项保存后不能再改。",
                (
                    "If ticked, venues of this type are not public, and their addresses are not "
                    "stored. You cannot change this after saving."
                ),
            ),
        ),
    ),
    states={"open": ("使用中", "In use"), "retired": ("已停用", "Retired")},
    layout=Layout(
        columns=("title", "organisation_id", "is_shelter", "status"),
        lead=("organisation_id", "is_shelter"),
        omitted=("title",),
    ),
    transitions=(
        Transition("retire", "停用", "Retire", target="retired"),
        reopen_transition(sources=("retired",), role="coordinator"),
    ),
    policy=InheritedPolicy(read_role="organiser"),
    editable=True,
    on_save=_save_type,
    description=(
        "妇女之家、儿童之家等类型系统已自带，这里添加本地特有的类型。",
        "Women's centres and other common types are built in. Add those of your own area here.",
    ),
)
