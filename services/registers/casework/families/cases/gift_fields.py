"""The fields of a gift or grant, and the layout of its pages."""

from dataclasses import replace

from services.registers.casework.families.cases.fields import FAMILY, NAME
from services.registers.casework.families.cases.once_only import REPEAT
from services.registers.casework.families.cases.policy import DAY
from shared.cases import CaseField, FormGroup, Layout, ListColumn, Sensitivity

_MAX_YUAN = 1_000_000


_MONEY = CaseField(
    name="cash",
    zh="慰问金",
    en="cash",
    kind="money",
    required=False,
    maximum=_MAX_YUAN,
    sensitivity=Sensitivity.METADATA,
)


GIFT_FIELDS = (
    FAMILY,
    CaseField(
        name="kind",
        zh="类别",
        en="type",
        kind="choice",
        radios=True,
        sensitivity=Sensitivity.ENCRYPTED,
        choices={
            "gift": ("慰问", "Gift"),
            "parcel": ("母亲邮包", "Parcel for mothers"),
            "cancer": ("两癌救助（每人一次）", "Cancer grant (once per person)"),
            "once": ("其他一次性救助", "Other once-only grant"),
        },
    ),
    replace(
        _MONEY,
        has_alternative=True,
        hint=(
            "慰问金和物品至少填一项。母亲邮包请填物品数量。",
            "Enter cash, goods or both. For parcels, enter the quantity.",
        ),
    ),
    CaseField(name="goods", zh="物品", en="goods", required=False, has_alternative=True),
    CaseField(
        name="quantity",
        zh="物品数量",
        en="quantity",
        kind="number",
        required=False,
        blank=None,
        minimum=1,
        maximum=1000,
    ),
    replace(_MONEY, name="goods_value", zh="物品折款", en="total value of goods"),
    CaseField(
        name="occasion",
        zh="事由或救助项目",
        en="occasion or name of grant",
        required=False,
        maximum=100,
        hint=(
            "如“春节慰问”。同一项一次性救助请始终用同一名称。",
            "Such as New Year. Always give a once-only grant the same name.",
        ),
    ),
    replace(
        NAME,
        name="recipient",
        zh="领取人",
        en="recipient",
        required=False,
        minimum=0,
        hint=(
            "不填则由档案中的主要关爱对象领取。",
            "By default the main person in the record.",
        ),
    ),
    replace(DAY, hint=("", "")),
    CaseField(
        name="planned",
        zh="尚未发放，先列入发放表",
        en="not yet handed over",
        hint=(
            (
                "每人限领一次的救助，请先勾选此项，过几天再发放。如果此人已在其他妇联领过，"
                "您会收到停发通知。"
            ),
            (
                "For a once-only grant, tick this and wait a few days: you are told if she has "
                "had it elsewhere."
            ),
        ),
        kind="yes",
        required=False,
        blank=False,
    ),
    REPEAT,
)
GIFT_LAYOUT = Layout(
    columns=(
        ListColumn("recipient", otherwise="family_id"),
        ListColumn("kind", note="occasion"),
        "cash",
        "goods",
        "organisation",
        ListColumn("day", ("发放或计划日期", "Given or planned")),
        "status",
    ),
    heading=("recipient", "family_id"),
    lead=("goods", "cash", "occasion", "kind", "quantity"),
    omitted=("planned",),
    form_groups=(
        FormGroup(("物品数量和折款", "Quantity and value"), ("quantity", "goods_value")),
        FormGroup(("由其他家庭成员领取", "Another recipient"), ("recipient",)),
    ),
)
