"""Classify MongoDB errors as permanent data errors or transient failures.

Only known error codes count as data errors. Anything else (an unreachable, busy or full server, or
an unknown code) is assumed to succeed on a later retry.
"""

from pymongo.errors import BulkWriteError, OperationFailure

DUPLICATE = 11000
_KEY_NOT_FOUND = 211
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
    10334,  # BSONObjectTooLarge
    DUPLICATE,
    17419,  # an update would make its record too large
}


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
