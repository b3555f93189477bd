"""Assemble the activity and home page illustrations in services/activities/core/news/static."""

from deploy.pictures import indoors as i
from deploy.pictures import outdoors as o


def scenes() -> dict[str, str]:
    """Return the SVG source of each illustration, by file name."""
    inside = (i.elderly, i.children, i.law, i.learning, i.culture, i.health)
    kinds = (*inside, o.green, o.large, o.kindness)
    files = {
        f"kind-{draw.__name__}.svg": _svg_document(draw(), i.WIDTH, i.HEIGHT) for draw in kinds
    }
    return files | {"front.svg": _svg_document(o.front(), *o.FRONT)}


def _svg_document(content: str, width: int, height: int) -> str:
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" '
        f'preserveAspectRatio="xMidYMax slice">{content}</svg>\n'
    )
