"""Draw the architecture diagram: the services, their connections and a check-out's path.

It is 380 units wide with 12-unit text, so that a phone shows it unscaled. Each service has a row.
"""

from collections.abc import Iterator
from html import escape
from typing import NamedTuple

from deploy.pictures.diagram_labels import SERVICES, DiagramLabels


class _Column(NamedTuple):
    x: int
    width: int

    @property
    def right(self) -> int:
        return self.x + self.width

    @property
    def centre(self) -> float:
        return self.x + self.width / 2


WIDTH = 380
_FIRST_ROW = 62
_ROW = 88
_ROWS = len(SERVICES)
_BOTTOM = _FIRST_ROW + _ROWS * _ROW
_HEIGHT = _BOTTOM + 168
_WEB = _Column(x=58, width=66)
_DATABASE = _Column(x=146, width=82)
_WORKER = _Column(x=250, width=66)
_NGINX = _Column(x=10, width=26)
_BUS = _Column(x=344, width=26)
_CHECK_OUT_SERVICES = ("activities", "hours", "notifications")
_BOX_TOP = 30  # within a row
_BOX_HEIGHT = 44
_STYLE = """
text { font: 12px system-ui, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif;
  fill: #1f2937 }
.name { font-weight: 700 } .small { font-size: 11px; fill: #4b5563 }
.middle { text-anchor: middle } .light { fill: #fff }
.box { fill: #eef2ff; stroke: #6366f1 } .store { fill: #ecfdf5; stroke: #10b981 }
.bar { fill: #4f46e5 } .bus { fill: #ea580c }
.line { stroke: #9ca3af; stroke-width: 1.5; fill: none; marker-end: url(#head) }
.road { stroke: #be123c; stroke-width: 2; marker-end: url(#tip) } .dot { fill: #be123c }
.number { font-size: 10.5px; font-weight: 700; fill: #fff; text-anchor: middle }
"""


def diagram(labels: DiagramLabels) -> str:
    """Return the diagram as SVG."""
    parts = [*_frame(labels)]
    for row, (service, owns) in enumerate(zip(SERVICES, labels.owns, strict=True)):
        parts += _service(row, service, owns, labels)
    parts += _check_out_arrows()
    parts += _legend(labels)
    heads = "".join(
        f'<marker id="{name}" viewBox="0 0 6 6" refX="5" refY="3" markerWidth="5" '
        f'markerHeight="5" orient="auto"><path d="M0 0 6 3 0 6z" fill="{colour}"/></marker>'
        for name, colour in (("head", "#9ca3af"), ("tip", "#be123c"))
    )
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {_HEIGHT}" '
        f'width="{WIDTH}" height="{_HEIGHT}" role="img">\n'
        f"<style>{_STYLE}</style>\n<defs>{heads}</defs>\n" + "\n".join(parts) + "\n</svg>\n"
    )


def _frame(labels: DiagramLabels) -> Iterator[str]:
    """Draw the background, the captions, and the nginx and RabbitMQ bars."""
    yield f'<rect width="{WIDTH}" height="{_HEIGHT}" rx="10" fill="#fff"/>'
    yield _text(10, 24, labels.people, "name")
    yield _text(_WEB.x, _FIRST_ROW - 12, labels.each, "small")
    middle = _NGINX.centre
    yield f'<path class="line" d="M{middle} 31V{_FIRST_ROW - 8}"/>'
    for (x, width), css_class, label in (
        (_NGINX, "bar", labels.one_address),
        (_BUS, "bus", labels.bus),
    ):
        top = _FIRST_ROW - 6
        height = _ROWS * _ROW - 8
        size = f'width="{width}" height="{height}"'
        yield f'<rect class="{css_class}" x="{x}" y="{top}" {size} rx="6"/>'
        at = f"{x + width / 2 + 4} {top + height / 2}"
        yield (
            f'<text class="name light middle" transform="translate({at}) rotate(-90)">'
            f"{escape(label)}</text>"
        )


def _service(row: int, service: str, owns: str, labels: DiagramLabels) -> Iterator[str]:
    """Draw a service's row: name, web process, database, worker and connectors."""
    top = _FIRST_ROW + row * _ROW
    yield (
        f'<text x="{_WEB.x}" y="{top + 18}"><tspan class="name">{service}</tspan>'
        f'<tspan class="small" dx="7">{escape(owns)}</tspan></text>'
    )
    box = top + _BOX_TOP
    middle = top + _BOX_TOP + _BOX_HEIGHT // 2
    for (x, width), label in ((_WEB, labels.web), (_WORKER, labels.worker)):
        yield (
            f'<rect class="box" x="{x}" y="{box}" width="{width}" height="{_BOX_HEIGHT}" rx="6"/>'
        )
        yield _text(x + width / 2, middle + 4, label, "middle")
    yield _cylinder(box)
    yield _text(_DATABASE.centre, middle + 8, labels.database, "middle")
    yield _line("line", _NGINX.right, _WEB.x, middle)
    yield _line("line", _WEB.right, _DATABASE.x, middle)
    yield _line("line", _WORKER.x, _DATABASE.right, middle)
    if service not in _CHECK_OUT_SERVICES:  # those get a numbered arrow instead
        yield _line("line", _WORKER.right, _BUS.x, middle)


def _cylinder(top: int) -> str:
    x, width = _DATABASE
    half = width / 2
    low = top + _BOX_HEIGHT - 6
    high = top + 6
    return (
        f'<path class="store" d="M{x} {high}v{low - high}a{half} 6 0 0 0 {width} 0V{high}'
        f'a{half} 6 0 0 0 -{width} 0a{half} 6 0 0 0 {width} 0"/>'
    )


def _check_out_arrows() -> Iterator[str]:
    """Draw the numbered steps of a check-out over the connectors, as the legend lists them."""
    activities, hours, notifications = (
        _FIRST_ROW + SERVICES.index(service) * _ROW + _BOX_TOP + _BOX_HEIGHT // 2
        for service in _CHECK_OUT_SERVICES
    )
    yield from _step(1, _NGINX.right, _WEB.x, activities)
    yield from _step(2, _WEB.right, _DATABASE.x, activities)
    yield from _step(3, _WORKER.right, _BUS.x, activities)
    yield from _step(4, _BUS.x, _WORKER.right, hours - 13)
    yield from _step(5, _WORKER.right, _BUS.x, hours + 13)
    yield from _step(6, _BUS.x, _WORKER.right, notifications)


def _step(number: int, start: int, end: int, y: int) -> Iterator[str]:
    yield _line("road", start, end, y)  # a red arrow
    x = (start + end) / 2
    yield f'<circle class="dot" cx="{x}" cy="{y - 9}" r="7.5"/>'
    yield f'<text class="number" x="{x}" y="{y - 5}">{number}</text>'


def _legend(labels: DiagramLabels) -> Iterator[str]:
    yield _text(10, _BOTTOM + 20, labels.steps_title, "name")
    for number, line in enumerate(labels.steps, start=1):
        y = _BOTTOM + 20 + number * 22
        yield f'<circle class="dot" cx="18" cy="{y - 4}" r="7.5"/>'
        yield f'<text class="number" x="18" y="{y}">{number}</text>'
        yield _text(34, y, line)


def _line(css_class: str, start: int, end: int, y: int) -> str:
    return f'<path class="{css_class}" d="M{start} {y}H{end}"/>'


def _text(x: float, y: float, text: str, css_class: str = "") -> str:
    return f'<text class="{css_class}" x="{x}" y="{y}">{escape(text)}</text>'
