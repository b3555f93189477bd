"""The properties, and the record of one being violated."""

import traceback
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

Property = Literal[
    "Exact",
    "No crash",
    "No orphan",
    "Private",
    "Not lost",
    "Everyone notified",
    "Willing",
    "Still true",
    "Reversible",
    "No gain",
    "Copies agree",
    "As intended",
    "Own things",
    "Cache agrees",
    "Forgotten",
    "Not her own witness",
    "Undo restores",
    "The preview is the effect",
    "Only what was named",
    "Round trip",
    "The receiver agrees",
    "One answer",
    "Hidden stays hidden",
    "Waiting changes only who decides",
    "A minute counts once",
    "Children follow their parent",
    "The past stays",
]


@dataclass(frozen=True)
class Violation:
    """A property that does not hold.

    ``kind`` names no person or record: two histories with the same kind show the same fault.
    """

    property: Property
    kind: str
    detail: str = ""

    def __str__(self) -> str:
        return f"{self.property}: {self.kind}. {self.detail}".strip()


def crash(where: str, error: BaseException) -> Violation:
    """Describe an unexpected exception by its type and the innermost frames of the product."""
    frames = [
        f"{Path(*Path(frame.filename).parts[-3:])}:{frame.lineno}"
        for frame in traceback.extract_tb(error.__traceback__)
        if "site-packages" not in frame.filename
    ]
    kind = f"{where} raises {type(error).__name__}"
    return Violation("No crash", kind, f"{error} at {' < '.join(reversed(frames[-3:]))}")
