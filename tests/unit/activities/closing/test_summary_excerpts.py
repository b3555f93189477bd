"""The work report quotes whole sentences of a summary, and no personal numbers."""

import pytest

from services.activities.core.programme.domain.payloads import summary_excerpt


@pytest.mark.parametrize(
    ("summary", "excerpt"),
    [
        ("", ""),
        ("顺利完成", "顺利完成"),
        ("活动总结\r\n一、基本情况\r\n　　清理河道1.5公里。\r\n二、不足", "清理河道1.5公里。"),
        ("走访了老人。联系138 0575 0001。后续跟进。", "走访了老人。"),
        ("王芳330603198001011234到场。", ""),
        ("第一句。" + "长" * 120 + "。", "第一句。"),
        ("老人说：“很好。" + "长" * 120 + "。”", ""),
        ("We walked 1.5 km. " + "Long " * 90, "We walked 1.5 km."),
    ],
)
def test_excerpt_has_whole_sentences_and_no_personal_numbers(summary, excerpt):
    assert summary_excerpt(summary) == excerpt
