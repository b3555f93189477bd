"""Amounts with units: no digit or unit is dropped.

``number_in(text, unit)`` returns the amount in that unit, or None if the text is unclear. One yuan
(元) is 10 jiao (角) or 100 fen (分), and 万 is 10,000.
"""

from decimal import Decimal

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st
from werkzeug.datastructures import MultiDict

from services.hours.core.rules.pages.form import parse_rule_form
from services.hours.core.rules.pages.labels import RULES, WEIGHTS
from shared.fields import Field
from shared.pages.form_data import form_to_json
from shared.parsing.numbers import MINUTES, YUAN, number_in
from shared.web.schema_fields import input_field
from shared.web.schemas import Input


@pytest.mark.parametrize(
    ("text", "unit", "amount"),
    [
        ("3仟元", "元", "3000"),
        ("5萬", "元", "50000"),
        ("5角", "元", "0.5"),
        ("￥1,200.00", "元", "1200"),
        ("人民币壹万零叁佰元伍角整", "元", "10300.5"),
        ("三元零五分", "元", "3.05"),
        ("1个半小时", "分钟", "90"),
        ("2h 30min", "小时", "2.5"),
        ("2年", "个月", "24"),
        ("1.5千米", "米", "1500"),
        ("三月", "月", "3"),
        ("5万元", "万元", "5"),
    ],
)
def test_units_are_converted(text, unit, amount):
    assert number_in(text, unit) == Decimal(amount)


@pytest.mark.parametrize(
    ("unit", "texts"),
    [
        ("元", "30美元 $30 3块5 5角3元 3元50角 两三百 30/人 30% 30人 30+ 0,500 1234,567 3万4万"),
        ("分钟", "2天 2课时 1小时75分 两三小时 1小时30 ¥30"),
        ("", "30元 2打 30余 30左右 1_000 半 十十 万"),
        ("万元", "5万 5元"),
    ],
)
def test_unclear_amounts_are_refused(unit, texts):
    assert [text for text in texts.split() if number_in(text, unit) is not None] == []


@seed(1)
@settings(deadline=None)
@given(st.integers(0, 10**12))
def test_every_spelling_gives_the_same_amount(fen):
    yuan = Decimal(fen) / 100
    coins = f"{fen // 100}元{fen // 10 % 10}角{fen % 10}分"
    for text in (f"¥{yuan:,.2f}", f"{yuan / 10_000:f}万元", coins):
        assert number_in(text, YUAN) == yuan
    assert number_in(f"{fen // 60}小时{fen % 60}分钟", MINUTES) == fen


@seed(1)
@settings(deadline=None, max_examples=300)
@given(
    st.lists(st.tuples(st.integers(1, 9), st.sampled_from([*"万千百元角,. x-", ""])), max_size=4)
)
def test_every_digit_counts(parts):
    text = "".join(f"{digit}{suffix}" for digit, suffix in parts)
    amount = number_in(text, YUAN)
    for index, character in enumerate(text):
        if amount is not None and character.isdigit():
            changed = f"{text[:index]}{int(character) % 9 + 1}{text[index + 1 :]}"
            assert number_in(changed, YUAN) != amount


@pytest.mark.parametrize(
    ("label", "text", "value"),
    [("金额（元）", "5角", 0.5), ("面积(平方米)", "60平方米", 60), ("面积(平方米)", "2亩", "2亩")],
)
def test_a_form_field_has_the_unit_of_its_label(label, text, value):
    schema = Input.from_dict(
        {"x": input_field(Field(name="x", zh=label, en="x", kind="measure"))}
    )()
    assert form_to_json(schema, MultiDict({"x": text})) == {"x": value}


@pytest.mark.parametrize("text", ["助老=150 儿童=120", "助老 150\n助老 120", "助老 1 50"])
def test_unclear_weights_are_left_for_validation_to_refuse(text):
    [key] = [key for key, rule in RULES.items() if rule.unit == WEIGHTS]
    assert parse_rule_form({f"values.{key}": text}, [key]) == {key: text}
