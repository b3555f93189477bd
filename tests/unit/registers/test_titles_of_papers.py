"""A long title breaks between its parts."""

import pytest

from shared.documents.titles import break_title


@pytest.mark.parametrize(
    "title",
    [
        "青禾镇妇联2026年工作计划",
        "文溪县青禾镇石桥村妇女联合会\n2026年上半年工作总结",
        "文溪县青禾镇石桥村妇女联合会\n2026—2030年工作规划",
        "结对关爱留守儿童和困境儿童\n公益服务项目结项报告",
    ],
)
def test_only_a_long_title_is_broken(title):
    assert break_title(title.replace("\n", "")) == break_title(title) == title
