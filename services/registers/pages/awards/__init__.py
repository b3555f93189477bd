"""The office's and the public's pages for awards."""

from services.registers.cases.awards.nominations import NOMINATIONS
from services.registers.cases.awards.objections import OBJECTIONS
from services.registers.cases.awards.rounds import ROUNDS
from services.registers.context import Context
from services.registers.pages.awards import public
from services.registers.pages.awards.office import NominationPages, ObjectionPages, RoundPages
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    return [
        RoundPages(ROUNDS, context, "/desk/awards").blueprint(),
        NominationPages(NOMINATIONS, context, "/desk/nominations").blueprint(),
        ObjectionPages(OBJECTIONS, context, "/desk/award-objections").blueprint(),
        public.pages(context),
    ]
