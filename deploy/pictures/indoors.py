"""SVG illustrations of indoor activities, 320 by 180 units."""

from deploy.pictures.shapes import (
    BLUE,
    CORAL,
    CREAM,
    DARK,
    DEEP,
    GOLD,
    GREY,
    LEAF,
    RED,
    SAND,
    SKY,
    WHITE,
    WOOD,
    block,
    disc,
    heart,
    lanterns,
    line,
    person,
    shape,
)

WIDTH = 320
HEIGHT = 180


def _room(wall: str = CREAM, floor: str = SAND) -> str:
    return block(0, 0, WIDTH, HEIGHT, wall, 0) + block(0, 140, WIDTH, 40, floor, 0)


def elderly() -> str:
    """Draw a volunteer serving tea to an older woman."""
    window = block(26, 22, 74, 58, SKY, 4) + line("M63 22V80M26 51H100", WHITE, 4)
    plant = block(262, 122, 22, 26, CORAL) + disc(273, 104, 15, LEAF) + disc(262, 114, 10, DEEP)
    chair = block(158, 74, 76, 78, BLUE, 16) + block(150, 108, 92, 44, BLUE, 12)
    lady = person(196, 164, CORAL, hair=GREY, size=0.92, left="hold", right="hold")
    cup = block(160, 124, 11, 10, WHITE, 2) + line("M171 127Q176 129 171 132", WHITE, 2)
    helper = person(124, 168, WHITE, vest=True, right="out", long=True)
    return _room() + window + plant + chair + lady + helper + cup


def children() -> str:
    """Draw a volunteer reading to two children."""
    shelf = (
        block(204, 28, 88, 66, WOOD, 4)
        + block(210, 34, 76, 24, CREAM, 1)
        + block(210, 63, 76, 25, CREAM, 1)
    )
    books = "".join(
        block(214 + 9 * index, top, 7, 21, colour, 1)
        for top in (36, 66)
        for index, colour in enumerate((RED, GOLD, BLUE, DEEP, CORAL, GOLD, BLUE))
    )
    rug = f'<ellipse cx="160" cy="160" rx="126" ry="17" fill="{CORAL}" opacity=".45"/>'
    book = shape("M143 112L160 117 177 112V130L160 135 143 130z", WHITE) + line(
        "M160 117V135", GREY, 1.5
    )
    reader = person(160, 168, WHITE, vest=True, left="hold", right="hold", long=True)
    listeners = person(92, 170, GOLD, size=0.68, right="up") + person(
        230, 170, BLUE, size=0.62, left="out", long=True
    )
    return _room() + shelf + books + rug + reader + book + listeners


def law() -> str:
    """Draw a legal consultation under the scales of justice."""
    scales = line("M160 26V58M124 34H196", GOLD, 5) + disc(160, 24, 5, GOLD)
    pans = "".join(
        line(f"M{x} 34L{x - 14} 56H{x + 14}z", GOLD, 2)
        + shape(f"M{x - 16} 56H{x + 16}Q{x} 70 {x - 16} 56z", GOLD)
        for x in (124, 196)
    )
    table = block(126, 126, 72, 7, WOOD) + line("M136 133V166M188 133V166", WOOD, 5)
    paper = block(150, 119, 24, 7, WHITE, 1)
    return (
        _room()
        + scales
        + pans
        + person(112, 168, WHITE, vest=True, right="out", long=True)
        + person(212, 168, BLUE, left="out", hair=GREY)
        + table
        + paper
    )


def learning() -> str:
    """Draw a lesson around an oversized smartphone."""
    phone = block(132, 18, 62, 112, DARK, 9) + block(137, 27, 52, 92, WHITE, 3)
    icons = "".join(
        block(143 + 15 * (index % 3), 34 + 16 * (index // 3), 10, 10, colour, 3)
        for index, colour in enumerate((RED, GOLD, BLUE, LEAF, CORAL, DEEP))
    )
    words = block(143, 74, 40, 5, GREY, 2) + block(143, 84, 28, 5, GREY, 2) + heart(163, 104, 0.45)
    people = person(92, 168, WHITE, vest=True, right="up", long=True) + person(
        230, 168, CORAL, hair=GREY, left="hold"
    )
    return (
        _room()
        + phone
        + icons
        + words
        + people
        + person(276, 170, BLUE, hair=GREY, size=0.94, left="hold")
    )


def culture() -> str:
    """Draw fan dancers under lanterns."""
    stage = block(0, 146, WIDTH, 34, WOOD, 0) + block(0, 142, WIDTH, 8, RED, 0)
    lights = lanterns(-20, 340, 4, 36, 5, 0.8)
    fan = "M0 0L-17 -13A21 21 0 0 1 17 -13z"
    fans = "".join(
        f'<g transform="translate({x} {y})">{shape(fan, GOLD)}</g>'
        for x, y in ((67, 48), (121, 48), (199, 48), (253, 48))
    )
    dancers = "".join(
        person(x, 148, cloth, left="up", right="up", long=True)
        for x, cloth in ((94, CORAL), (226, RED))
    )
    return (
        _room("#f6e3d3")
        + lights
        + stage
        + fans
        + dancers
        + person(160, 146, GOLD, size=0.9, left="out", right="out")
    )


def health() -> str:
    """Draw a blood pressure check."""
    sign = (
        block(126, 26, 68, 44, WHITE, 8)
        + heart(160, 50, 0.9)
        + line("M134 50H148L154 42 162 60 168 50H186", WHITE, 3)
    )
    table = block(126, 124, 72, 7, WHITE) + line("M136 131V166M188 131V166", GREY, 5)
    device = block(148, 110, 28, 14, BLUE, 3) + block(152, 113, 12, 7, WHITE, 1)
    return (
        _room("#eef3ee", "#dfe7dc")
        + sign
        + person(110, 168, WHITE, right="out", long=True)
        + person(212, 168, GOLD, hair=GREY, left="out")
        + table
        + device
    )
