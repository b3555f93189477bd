"""The input that both the page and the API accept."""

from shared.web.schemas import Input, YesNo


class NameChoiceInput(Input):
    is_left_off = YesNo(required=True)
