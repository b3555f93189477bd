"""Delete the venues that an import added."""

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import publish_change
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import venue_rows
from services.registers.records.venues.cases.venues import VENUES
from shared.cases import CaseChange
from shared.cases.import_undo import AddedCases
from shared.imports.undo.reverser import Undoing


class AddedVenues(AddedCases):
    kind = "venue"
    title = ("阵地", "Venues")
    effect = (
        "这些阵地将从名单和各项统计中删除，已打印的门口二维码随之失效。",
        (
            "These venues are deleted from the list and from all figures. Their printed entrance "
            "signs stop working."
        ),
    )
    is_shared = True
    url = "/desk/places"

    def __init__(self, context: Context) -> None:
        super().__init__(VENUES, context)

    def on_discard(self, change: CaseChange, undoing: Undoing) -> None:
        replace_fact_rows(change, dict.fromkeys(venue_rows(change.record)))
        change.record["status"] = "done"
        publish_change(change, VENUES)
