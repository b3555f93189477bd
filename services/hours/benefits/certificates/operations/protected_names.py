"""Keep other people's protected names off a certificate, which its holder hands to strangers.

The law asks a certificate for the recording organisation, and not for the person in charge or the
coordinator who printed it. So the organisation stands in for one whose name is left off.
"""

from collections.abc import Sequence
from typing import Any

from services.hours.benefits.certificates.domain.certificate import Certificate
from services.hours.benefits.certificates.domain.lines import ImportedLine, ServiceLine
from services.hours.context import Context
from services.hours.store import Store
from shared.people.shared_names import load_left_off_people
from shared.people.text_cleaner import list_office_ids

_TYPED_FIELDS = ("title", "role", "place")
_IMPORTED_FIELDS = ("title", "source")


def hide_in_lines(
    lines: Sequence[ServiceLine], context: Context, imported: Sequence[ImportedLine] = ()
) -> None:
    """Change the given lines in place."""
    left_off = _load_left_off_names(context.store)
    left_off_names = set(left_off.values())
    # The line has the name of its day of issue, and she may have changed it since.
    journal_ids = [line["journals"][0] for line in lines] if left_off else []
    in_charge_ids = context.store.certificates.names.people_in_charge(journal_ids)
    for line in lines:
        in_charge_id = in_charge_ids.get(line["journals"][0])
        if line["in_charge"] and (line["in_charge"] in left_off_names or in_charge_id in left_off):
            line["in_charge"] = line["unit"]

    typed: list[tuple[Any, str]] = [(line, name) for line in lines for name in _TYPED_FIELDS]
    typed += [(line, name) for line in imported for name in _IMPORTED_FIELDS]
    typed = [(row, name) for row, name in typed if row[name]]
    texts = {row[name] for row, name in typed}
    text_filter = context.store.build_filter(
        texts, list_office_ids([lines, imported]), context.today
    )
    for row, name in typed:
        row[name] = text_filter.for_public(row[name])


def hide_in_certificates(certificates: Sequence[Certificate], context: Context) -> None:
    """Change the given certificates in place, and not the stored ones.

    A name may have been left off since they were issued. The signed text has none of these fields.
    """
    imported = [line for row in certificates for line in row.get("imported", ())]
    hide_in_lines([line for row in certificates for line in row["services"]], context, imported)
    hide_printers(certificates, context.store)


def hide_printers(certificates: Sequence[Certificate], store: Store) -> None:
    """Put the issuer in place of a coordinator who printed them and whose name is left off."""
    left_off = _load_left_off_names(store)
    for certificate in certificates:
        printed_by = certificate.get("printed_by")
        if printed_by and printed_by["volunteer_id"] in left_off:
            certificate["printed_by"] = {**printed_by, "name": certificate["issuer"]["name"]}


def _load_left_off_names(store: Store) -> dict[str, str]:
    """Return the names that are left off by profile id, with those of merged profiles."""
    people = load_left_off_people(store.left_off_names.ids(), store.replicas.people)
    return {key: person["name"] for key, person in people.items()}
