"""Classify MongoDB errors as permanent data errors or transient failures.

Only known error codes count as data errors. Anything else (an unreachable, busy or full server, or
an unknown code) is assumed to succeed on a later retry.
"""

from pymongo.errors import BulkWriteError, DocumentTooLarge, OperationFailure

from shared.refusal import Conflict

DUPLICATE = 11000
_KEY_NOT_FOUND = 211
_TOO_LARGE_CODES = {
    10334,  # BSONObjectTooLarge
    17419,  # an update would make its record too large
}
# Names are from MongoDB's error_codes.yml. BadValue (2) is left out deliberately: it is also
# reported for an index that does not exist yet.
_DATA_ERROR_CODES = {
    14,  # TypeMismatch
    15,  # Overflow
    22,  # InvalidBSON
    28,  # PathNotViable
    34,  # CannotBackfillArray
    52,  # DollarPrefixedFieldName
    53,  # InvalidIdField
    55,  # InvalidDBRef
    56,  # EmptyFieldName
    57,  # DottedFieldName
    66,  # ImmutableField
    121,  # DocumentValidationFailure
    171,  # CannotIndexParallelArrays
    241,  # ConversionFailure
    357,  # InvalidBSONType
    378,  # NonConformantBSON
    DUPLICATE,
    *_TOO_LARGE_CODES,
}


class RecordFull(Conflict):
    """The refusal of a change that would take any record past MongoDB's size limit."""

    zh = "未能保存：这条记录连同历次修改已达到 16 MB 的上限。请缩短内容，或另建一条记录。"
    en = (
        "The change was not saved: with its earlier edits, this record has reached the limit of "
        "16 MB. Shorten the text, or start a new record."
    )


def is_too_large(error: Exception) -> bool:
    """Return whether MongoDB or its driver rejected a record for its size."""
    if isinstance(error, BulkWriteError):
        return any(detail["code"] in _TOO_LARGE_CODES for detail in error.details["writeErrors"])
    if isinstance(error, OperationFailure):
        return error.code in _TOO_LARGE_CODES
    return isinstance(error, DocumentTooLarge)


def is_data_error(error: Exception) -> bool:
    """Return whether MongoDB rejected the data itself, so that a retry would fail too."""
    if isinstance(error, BulkWriteError):  # only the nested error codes are meaningful
        codes = {detail["code"] for detail in error.details["writeErrors"]}
        return not error.details["writeConcernErrors"] and codes <= _DATA_ERROR_CODES
    return isinstance(error, OperationFailure) and error.code in _DATA_ERROR_CODES


def is_still_starting(error: OperationFailure) -> bool:
    """Return whether MongoDB refused a command, without running it, because it has just restarted.

    A client sends back the signed cluster time of the last reply. A restarted server accepts
    connections a moment before it can read the keys that check that signature.
    """
    return error.code == _KEY_NOT_FOUND
