"""SVG illustrations of outdoor activities (320 by 180 units) and the home page banner."""

from deploy.pictures.shapes import (
    BLUE,
    CORAL,
    CREAM,
    DARK,
    DEEP,
    GOLD,
    GREEN,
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
    house,
    lanterns,
    line,
    person,
    shape,
    tree,
)

WIDTH = 320
HEIGHT = 180
FRONT = 1200, 420


def _outside() -> str:
    sky = block(0, 0, WIDTH, HEIGHT, SKY, 0) + disc(262, 38, 17, GOLD)
    far = shape("M0 118Q70 66 150 108T320 92V180H0z", GREEN)
    return sky + far + shape("M0 140Q160 120 320 138V180H0z", LEAF)


def green() -> str:
    """Draw a riverside clean-up."""
    stream = shape("M0 150Q90 134 180 152T320 148V180H0z", BLUE)
    broom = line("M150 78L128 150", WOOD, 4) + shape("M120 146L137 150 134 166H112z", GOLD)
    bag = shape("M226 130Q238 122 250 130L256 158H220z", DEEP)
    first = person(170, 158, WHITE, vest=True, left="out", long=True)
    return (
        _outside()
        + tree(48, 146, 1.05)
        + tree(292, 142, 0.8)
        + stream
        + broom
        + first
        + bag
        + person(214, 160, GOLD, right="hold", vest=True, size=0.96)
    )


def large() -> str:
    """Draw a neighbourhood fair."""
    flags = "".join(
        shape(f"M{x} {22 + 6 * (index % 2)}h16l-8 15z", colour)
        for index, (x, colour) in enumerate(
            zip(range(8, 312, 25), (RED, GOLD, BLUE, WHITE) * 4, strict=False)
        )
    )
    tents = "".join(
        shape(f"M{x} 84L{x + 42} 58 {x + 84} 84z", colour)
        + block(x + 6, 84, 72, 44, WHITE, 0)
        + block(x + 6, 106, 72, 8, colour, 0)
        for x, colour in ((16, RED), (118, GOLD), (220, RED))
    )
    crowd = "".join(
        person(
            x,
            172 - 4 * (index % 2),
            cloth,
            size=0.78,
            vest=index % 3 == 0,
            long=index % 2 == 0,
            right="up" if index % 3 == 0 else "down",
            hair=GREY if index == 4 else DARK,
        )
        for index, (x, cloth) in enumerate(
            zip(range(34, 300, 42), (WHITE, BLUE, CORAL, WHITE, GOLD, DEEP, WHITE), strict=True)
        )
    )
    return _outside() + flags + tents + crowd


def kindness() -> str:
    """Draw neighbours under a heart, the default for other kinds of activity."""
    adults = person(104, 166, WHITE, vest=True, right="out", long=True) + person(
        216, 166, BLUE, left="out", hair=GREY
    )
    return (
        _outside()
        + house(60, 138, 0.7)
        + tree(286, 142, 0.9)
        + heart(160, 52, 1.5)
        + adults
        + person(160, 168, GOLD, size=0.72, left="out", right="out")
    )


def front() -> str:
    """Draw the banner: a village square, 1,200 units wide, with its subject in the centre."""
    width, height = FRONT
    sky = block(0, 0, width, height, "#fdeee0", 0) + disc(930, 120, 40, GOLD)
    hills = shape("M0 250Q180 120 400 220T800 190 1200 230V420H0z", "#c8d6bd") + shape(
        "M0 290Q260 200 560 270T1200 262V420H0z", GREEN
    )
    village = (
        house(170, 308, 1.25)
        + house(330, 300, 1.05, CREAM)
        + house(1010, 304, 1.3)
        + house(860, 298, 1, CREAM)
    )
    trees = (
        tree(60, 316, 1.4)
        + tree(450, 304, 1, DEEP)
        + tree(1140, 318, 1.5, DEEP)
        + tree(740, 300, 1.05)
    )
    square = shape("M0 312Q600 284 1200 312V420H0z", SAND)
    lights = lanterns(120, 1080, 70, 130, 7, 1.3)
    people = (
        person(470, 396, WHITE, size=1.25, vest=True, long=True, right="out")
        + person(548, 398, CORAL, size=1.15, hair=GREY, left="out")
        + person(622, 402, GOLD, size=0.78, left="up", right="up")
        + person(690, 396, WHITE, size=1.25, vest=True, left="out", right="up", long=True)
        + person(772, 398, BLUE, size=1.2, hair=GREY, left="hold", right="hold")
        + person(372, 388, DEEP, size=1.1, right="up")
        + person(286, 394, GOLD, size=1.05, long=True)
        + person(880, 390, CORAL, size=1.1, long=True, left="up")
        + person(960, 396, WHITE, size=1.15, vest=True, right="hold", left="hold")
    )
    return sky + hills + village + trees + square + lights + people
