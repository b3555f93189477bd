"""Find the spellings that staff have linked to a volunteer, and remove hers from a rota."""

from collections.abc import Collection, Iterable
from copy import deepcopy
from dataclasses import replace

from services.activities.core.replicas.domain import spelling_key
from services.activities.core.shared_texts.domain import Spelling
from services.activities.staffing.duties.domain.rotas import SKIP, Rota, question_key
from services.activities.staffing.duties.domain.stored_rotas import list_turn_texts, load_reading
from shared.parsing.personal_numbers import HIDDEN
from shared.people.known_people import build_erasure_censor
from shared.rotas.records import Turn


def _list_question_keys(turn: Turn) -> list[str]:
    """Return the keys under which staff may have said whom the turn's name means."""
    return [question_key("person", turn.name, about) for about in (turn.hint, "")]


def _list_owners(rota: Rota) -> list[tuple[Turn, str | None]]:
    """Return each turn with the id of the volunteer whom it names, if the rota knows that."""
    owners = []
    for turn, stored in zip(load_reading(rota).turns, rota["turns"], strict=True):
        # A turn without an id is linked only by an answer.
        answers = (rota["answers"].get(key) for key in _list_question_keys(turn))
        answered_id = next((answer for answer in answers if answer not in (None, SKIP)), None)
        owners.append((turn, stored.get("volunteer_id", answered_id)))
    return owners


def list_rota_spellings(rota: Rota, office_path: str) -> set[Spelling]:
    return {
        Spelling(turn.name, volunteer_id, office_path)
        for turn, volunteer_id in _list_owners(rota)
        if volunteer_id and turn.name != HIDDEN
    }


def erase_from_rota(
    rota: Rota,
    record_ids: Collection[str],
    spellings: Collection[Spelling],
    other_names: Iterable[str],
) -> Rota:
    """Return a copy of the rota without the person whose profiles have these ids.

    ``spellings`` are everybody's at the rota's office. A turn that is linked to nobody is hers if
    its spelling is hers alone. In the rota's notes, ``other_names`` that contain one of her
    spellings stay whole.
    """
    others = {row.key for row in spellings if row.volunteer_id not in record_ids}
    hers = [row for row in spellings if row.volunteer_id in record_ids]
    hers_alone = {row.key for row in hers} - others
    erased = deepcopy(rota)
    hidden = {row.text for row in hers if row.key in hers_alone}
    allowed = set(other_names)
    owners = _list_owners(rota)
    her_positions = set()
    for position, (turn, owner_id) in enumerate(owners):
        if owner_id in record_ids or (owner_id is None and spelling_key(turn.name) in hers_alone):
            her_positions.add(position)
            hidden.add(turn.name)
        else:
            allowed.add(turn.name)
    hide = build_erasure_censor(hidden - allowed, allowed).hide_names

    for position, (turn, _) in enumerate(owners):
        stored = erased["turns"][position]
        cleaned = replace(
            turn,
            label=hide(turn.label),
            venue=hide(turn.venue),
            remark=hide(turn.remark),
            mark=hide(turn.mark),
            mark_words=hide(turn.mark_words),
        )
        if position in her_positions:
            # The hint is her village or the end of her phone number.
            cleaned = replace(cleaned, name=HIDDEN, hint="")
            stored.pop("volunteer_id", None)
            # A question's key is a hash of her spelling. Nobody is asked who "***" is.
            for key in _list_question_keys(turn):
                erased["answers"].pop(key, None)
            erased["answers"][question_key("person", HIDDEN, "")] = SKIP
        stored["texts"] = list_turn_texts(cleaned)
    for note in erased.get("unused_text", ()):
        note["texts"] = [hide(text) for text in note["texts"]]
    erased["file_name"] = hide(rota["file_name"])
    return erased
