"""The sentence about totals, in the previews of voiding an activity and of reversing an import."""

from flask import Response, request

from services.hours.context import Context
from services.hours.oversight.corrections.operations.total_falls import (
    measure_import_reversal,
    measure_voiding,
)
from shared.impacts.pages import TOTAL_FALL_PATH
from shared.pages import Pages, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("total_falls", __name__)

    @routes.get(TOTAL_FALL_PATH)
    @allow("organiser")
    def show_total_fall() -> Response:
        """Describe the loss of the credits of ``?activity_id=`` or ``?import_id=``."""
        if import_id := request.args.get("import_id"):
            fall = measure_import_reversal(import_id, current(), context)
        else:
            fall = measure_voiding(request.args.get("activity_id", ""), current(), context)
        return fragment("corrections/total_fall.html", fall=fall) if fall else empty_fragment()

    return routes
