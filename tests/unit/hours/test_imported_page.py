"""The imported hours on a volunteer's statement."""

from services.hours.reporting.statements.views import imported_page
from shared.language.stored_texts import MERGED


def test_volunteer_sees_a_merge_as_a_reason_only_where_it_took_hours_away():
    entries = [{"source": "台账", "minutes": minutes, "reason": MERGED} for minutes in (60, 0)]
    reasons = [entry["reason"] for entry in imported_page(entries, 1, "zh").entries]
    assert reasons == [None, "重复的志愿者资料已合并"]
