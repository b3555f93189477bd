"""Find registers and their rows by name, for the office search."""

from services.registers.context import Context
from services.registers.core.figures.domain.registers import REGISTERS_URL
from services.registers.records.custom_registers.cases.definitions import list_registers
from services.registers.records.custom_registers.cases.rows import log_read
from services.registers.records.custom_registers.domain.definitions import role_for
from shared.office.search import Hit, Query, hit
from shared.security.auth import Identity
from shared.storage.names import contains_any, normalise_name


def find_in_registers(query: Query, by: Identity, context: Context) -> list[Hit]:
    store = context.store
    registers = {row["_id"]: row for row in list_registers(by, context)}
    words = [*filter(None, map(normalise_name, query.spellings()))]
    hits = [
        hit(register["title"], f"{REGISTERS_URL}/{key}")
        for key, register in registers.items()
        if any(word in normalise_name(register["title"]) for word in words)
    ]
    for role in sorted({*map(role_for, registers.values())}):
        names = {row["_id"]: row["name"] for row in store.replicas.outline(by.paths(role))}
        where = {
            "register_id": {"$in": [key for key in registers if role_for(registers[key]) == role]},
            "organisation_id": {"$in": [*names]},
            "status": {"$ne": "void"},
            **contains_any("title", query.spellings()),
        }
        rows = store.custom_registers.find_titled(where, query.limit + 1)
        for key in {row["register_id"] for row in rows}:
            log_read(registers[key], "search", by, context)
        for row in rows:
            key = row["register_id"]
            office = names[row["organisation_id"]]
            href = f"{REGISTERS_URL}/{key}/{row['_id']}"
            hits.append(hit(row["title"], href, registers[key]["title"], office))
    return hits
