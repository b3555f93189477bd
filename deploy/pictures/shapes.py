"""SVG fragments for the activity illustrations: people, trees, houses and basic shapes.

Sizes are in scene units; an adult is 100 units tall. A person's position is the point between their
feet.
"""

from typing import Literal

RED = "#b3261e"
CORAL = "#e07a5f"
GOLD = "#f0b24a"
SAND = "#f1dccb"
CREAM = "#fbf1e8"
GREEN = "#8fb08a"
LEAF = "#6b9470"
DEEP = "#47705a"
SKY = "#dcebea"
BLUE = "#6f93a8"
WOOD = "#a8744f"
DARK = "#3b2a26"
GREY = "#c9c1bc"
WHITE = "#fffdfa"
SKIN = "#f1c6a4"
Arm = Literal["down", "up", "out", "hold"]

_HANDS = {"down": (5, 50), "up": (14, -36), "out": (27, 30), "hold": (16, 36)}
"""The hand's (x, y) offset from the shoulder, by arm pose."""


def shape(path: str, fill: str) -> str:
    return f'<path fill="{fill}" d="{path}"/>'


def block(x: float, y: float, width: float, height: float, fill: str, round_: float = 3) -> str:
    size = f'width="{width:g}" height="{height:g}" rx="{round_:g}"'
    return f'<rect x="{x:g}" y="{y:g}" {size} fill="{fill}"/>'


def disc(x: float, y: float, radius: float, fill: str) -> str:
    return f'<circle cx="{x:g}" cy="{y:g}" r="{radius:g}" fill="{fill}"/>'


def line(path: str, colour: str, width: float = 4) -> str:
    return (
        f'<path d="{path}" fill="none" stroke="{colour}" stroke-width="{width:g}" '
        'stroke-linecap="round" stroke-linejoin="round"/>'
    )


def person(
    x: float,
    y: float,
    cloth: str = RED,
    *,
    size: float = 1,
    hair: str = DARK,
    left: Arm = "down",
    right: Arm = "down",
    long: bool = False,
    vest: bool = False,
) -> str:
    """Draw a standing person, optionally with a red volunteer ``vest`` and ``long`` hair."""
    legs = line("M-6 -34V-3M6 -34V-3", DARK, 9)
    back = shape("M-13 -86Q-15 -62-9 -60H9Q15 -62 13 -86z", hair) if long else ""
    body = shape("M-15 -62Q-15 -70-6 -70H6Q15 -70 15 -62L17 -30Q0 -24-17 -30z", cloth)
    coat = shape("M-15 -62Q-15 -70-7 -70L-3 -70-2 -27-17 -30z", RED) if vest else ""
    coat += shape("M15 -62Q15 -70 7 -70L3 -70 2 -27 17 -30z", RED) if vest else ""
    arms = "".join(_arm(side, pose, cloth) for side, pose in ((-1, left), (1, right)))
    head = disc(0, -83, 12, SKIN) + shape(
        "M-13 -82Q-13 -98 0 -98T13 -82Q6 -91-2 -91T-13 -82z", hair
    )
    face = (
        disc(-4.5, -82, 1.3, DARK)
        + disc(4.5, -82, 1.3, DARK)
        + line("M-4 -77Q0 -73 4 -77", RED, 1.4)
    )
    return (
        f'<g transform="translate({x:g} {y:g}) scale({size:g})">'
        f"{back}{legs}{body}{coat}{arms}{head}{face}</g>"
    )


def _arm(side: int, pose: Arm, cloth: str) -> str:
    across, down = _HANDS[pose]
    hand = (side * (13 + across), -64 + down)
    bend = (side * (18 + across / 3), -64 + down * 0.55)
    start = f"M{side * 13} -64Q{bend[0]:g} {bend[1]:g} {hand[0]:g} {hand[1]:g}"
    return line(start, cloth, 7) + disc(*hand, 4, SKIN)


def tree(x: float, y: float, size: float = 1, leaf: str = LEAF) -> str:
    crown = disc(-16, -62, 20, leaf) + disc(16, -64, 22, leaf) + disc(0, -84, 24, leaf)
    trunk = line("M0 0V-60M0 -34L14 -50", WOOD, 7)
    return f'<g transform="translate({x:g} {y:g}) scale({size:g})">{trunk}{crown}</g>'


def house(x: float, y: float, size: float = 1, wall: str = WHITE) -> str:
    """Draw a southern village house with grey tiles and upturned eaves."""
    walls = block(-46, -52, 92, 52, wall, 0) + block(-9, -32, 18, 32, WOOD, 1)
    panes = block(-36, -36, 16, 14, SKY, 1) + block(20, -36, 16, 14, SKY, 1)
    roof = shape("M-60 -52Q-46 -56-36 -78H36Q46 -56 60 -52z", "#6d6a6c")
    return f'<g transform="translate({x:g} {y:g}) scale({size:g})">{walls}{panes}{roof}</g>'


def lantern(x: float, y: float, size: float = 1) -> str:
    body = f'<ellipse cy="14" rx="12" ry="10" fill="{RED}"/>' + block(-5, 2, 10, 3, GOLD, 1)
    fringe = block(-5, 23, 10, 3, GOLD, 1) + line("M0 26V34", GOLD, 2)
    hung = line("M0 -8V2", WOOD, 1.5) + body + fringe
    return f'<g transform="translate({x:g} {y:g}) scale({size:g})">{hung}</g>'


def lanterns(
    start_x: float, end_x: float, top: float, hang: float, number: int, size: float
) -> str:
    """Draw ``number`` lanterns on a rope that sags by half of ``hang``."""
    rope = line(
        f"M{start_x:g} {top:g}Q{(start_x + end_x) / 2:g} {top + hang:g} {end_x:g} {top:g}", WOOD, 2
    )
    parts = [(index + 1) / (number + 1) for index in range(number)]
    return rope + "".join(
        lantern(
            start_x + (end_x - start_x) * part, top + 2 * hang * part * (1 - part) + 8 * size, size
        )
        for part in parts
    )


def heart(x: float, y: float, size: float = 1, fill: str = RED) -> str:
    path = "M0 18C-30 -2-18 -22-8 -20-2 -19 0 -12 0 -10 0 -12 2 -19 8 -20 18 -22 30 -2 0 18z"
    return f'<g transform="translate({x:g} {y:g}) scale({size:g})">{shape(path, fill)}</g>'
