"""The input that both the pages and the API accept."""

from shared.web.schemas import Id, Input, Prose, YesNo


class UnmergeInput(Input):
    reason = Prose(required=True, max=500)


class MergeInput(UnmergeInput):
    into = Id(required=True, metadata={"description": "The volunteer whose profile is kept."})
    documents_checked = YesNo(
        load_default=False,
        metadata={"description": "Must be true if both profiles have an ID document."},
    )
    phone_checked = YesNo(
        load_default=False,
        metadata={
            "description": (
                "Whether the duplicate's owner confirmed that the kept profile's phone is hers. "
                "Must be true if the kept profile has a phone that the duplicate lacks."
            )
        },
    )


class NotDuplicateInput(Input):
    other_id = Id(required=True)
