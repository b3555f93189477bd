"""Remove from a rota the unused text that no longer matters, since any note may be private."""

from services.activities.staffing.duties.domain.rota_texts import get_answer, text_key
from services.activities.staffing.duties.domain.rotas import YES, Rota, StoredTurn
from services.activities.staffing.duties.domain.stored_rotas import load_reading


def without_settled_texts(rota: Rota) -> Rota:
    """Return the rota with only the unused texts that hold up a turn, leave it out or date it."""
    texts = load_reading(rota).unused
    governing = {at for turn in rota["turns"] for at in turn.get("unused", ())}
    kept = [
        at
        for at, text in enumerate(texts)
        if at in governing and get_answer(rota, text_key(text)) != YES
    ]
    turns: list[StoredTurn] = [
        {**turn, "unused": [kept.index(at) for at in turn.get("unused", ()) if at in kept]}
        for turn in rota["turns"]
    ]
    return {**rota, "turns": turns, "unused_text": [rota["unused_text"][at] for at in kept]}
