"""Draw the card of a volunteer's year, in the request's language.

The card is a JPEG to share. It shows the total hours, up to three figures, a bar for each month and
a QR code. ``canvas.fit`` takes pairs of (font size, maximum lines) and uses the first that fits.
"""

from calendar import month_abbr
from dataclasses import dataclass

from services.hours.context import Context
from services.hours.reporting.year_review.views.summary import YearReview
from shared.pages.words import minutes, t
from shared.pictures.canvas import GOLD, GREY, THEMES, WHITE, WIDTH, Canvas, Theme
from shared.pictures.render_cache import PICTURES
from shared.refusal import NotFound
from shared.replicas.branches import viewer_branch_id
from shared.replicas.site import Letterhead, letterhead, load_site
from shared.security.auth import Identity
from shared.web.problems import language

_PIXELS = 900
_HEIGHT = 1334
_MARGIN = 72
_TEXT_WIDTH = WIDTH - 2 * _MARGIN
_BARS_BOTTOM = 950
_BARS_HEIGHT = 150


class EmptyYear(NotFound):
    zh = "这一年还没有服务记录。"
    en = "There are no hours in this year."


@dataclass(frozen=True, slots=True)
class Card:
    """Everything that is drawn. The QR code leads to the front page, not to the volunteer."""

    heading: str
    lead: str
    duration: str
    note: str
    figures: tuple[tuple[str, str], ...]  # label and value
    months: tuple[int, ...]
    month_names: tuple[str, ...]
    months_label: str
    thanks: str
    invitation: str
    url: str
    head: Letterhead
    colour: str

    @property
    def description(self) -> str:
        figures = (" ".join(figure) for figure in self.figures)
        return " · ".join((self.heading, f"{self.lead} {self.duration}", *figures))


def build_card(review: YearReview, name: str, branch_id: str, context: Context) -> Card:
    """Word the card, with ``name`` unless that is empty. Raises EmptyYear."""
    if review.minutes <= 0:
        raise EmptyYear
    year = review.year
    imported = minutes(review.imported_minutes)
    figures = (
        (t("参加活动", "Activities"), t("%d 个", "%d") % review.activities, review.activities),
        (t("最常参加", "Favourite"), review.favourite_kind or "", review.favourite_kind),
        (t("当前星级", "Rating today"), "★" * review.star, review.star),
    )
    note = t(f"含导入的历史时长 {imported}", f"Including {imported} from earlier records")
    return Card(
        heading=t(f"{name or '我'}的 {year}", f"{name}'s {year}" if name else f"My {year}"),
        lead=t("这一年，我志愿服务了", "I volunteered for"),
        duration=minutes(review.minutes),
        note=note if review.imported_minutes else "",
        figures=tuple((label, text) for label, text, value in figures if value),
        months=review.months,
        month_names=tuple(t(f"{number}月", month_abbr[number]) for number in range(1, 13)),
        months_label=t("每月时长", "Hours by month"),
        thanks=t("每一小时，都是一份心意", "Every hour is a kindness"),
        invitation=t("扫码，和我一起做志愿者", "Scan to volunteer with me"),
        url=f"{context.url}/",
        head=letterhead(context.store.database, language(), branch_id),
        colour=load_site(context.store.database, branch_id).colour,
    )


def render_card(card: Card) -> bytes:
    """Return the card as a JPEG. Raises DrawingBusy."""
    return PICTURES.render(_draw, card)


def _draw(card: Card) -> bytes:
    theme = THEMES[card.colour]
    canvas = Canvas(_PIXELS, _HEIGHT, theme.main)
    canvas.box((640, -240, 1240, 360), theme.dark, 300)
    canvas.text(850, 130, "♥", 170, GOLD, centred=True)
    canvas.letterhead(card.head, _MARGIN - 8, 56, theme)
    size, lines = canvas.fit(card.heading, ((76, 1), (58, 1), (42, 1)), _TEXT_WIDTH)
    canvas.text(_MARGIN, 240, lines[0], size, WHITE, bold=True)
    canvas.text(_MARGIN, 340, card.lead, 38, WHITE)
    size, lines = canvas.fit(card.duration, ((132, 1), (108, 1), (88, 1)), _TEXT_WIDTH)
    canvas.text(_MARGIN, 446, lines[0], size, GOLD, bold=True)
    canvas.text(_MARGIN, 544, card.note, 28, WHITE)

    has_details = bool(card.figures) or any(card.months)
    if has_details:
        canvas.box((40, 584, WIDTH - 40, 1020), WHITE, 36)
        _draw_figures(canvas, card, theme)
        _draw_months(canvas, card, theme)
    else:
        canvas.text(WIDTH / 2, 790, "♥", 360, GOLD, centred=True)
    canvas.qr(card.url, 720, 1056, 240)
    canvas.text(_MARGIN, 1140, card.thanks, 48, WHITE, bold=True)
    canvas.text(_MARGIN, 1214, card.invitation, 32, WHITE)
    return canvas.jpeg(78)


def _draw_figures(canvas: Canvas, card: Card, theme: Theme) -> None:
    figures = card.figures or ((card.months_label, ""),)
    width = _TEXT_WIDTH / len(figures)
    for number, (label, value) in enumerate(figures):
        middle = _MARGIN + width * (number + 0.5)
        canvas.text(middle, 636, label, 28, GREY, centred=True)
        size, lines = canvas.fit(value, ((56, 1), (42, 1), (30, 2)), width - 20)
        for row, line in enumerate(lines):
            y = 706 + (row - (len(lines) - 1) / 2) * 38
            canvas.text(middle, y, line, size, theme.main, bold=True, centred=True)


def _draw_months(canvas: Canvas, card: Card, theme: Theme) -> None:
    step = _TEXT_WIDTH / len(card.months)
    highest = max(*card.months, 1)
    for number, amount in enumerate(card.months):
        middle = _MARGIN + step * (number + 0.5)
        top = _BARS_BOTTOM - 10 - _BARS_HEIGHT * max(amount, 0) / highest
        colour = theme.main if amount > 0 else theme.soft
        canvas.box((middle - 20, top, middle + 20, _BARS_BOTTOM), colour, 8)
        canvas.text(middle, _BARS_BOTTOM + 30, card.month_names[number], 22, GREY, centred=True)


def own_card(review: YearReview, by: Identity, context: Context, *, named: bool) -> Card:
    """Build the caller's card. With ``named``, show her name and her branch's letterhead."""
    person = context.store.replicas.person(by.volunteer_id) if named else None
    # A card without a name does not give away her county either.
    name, branch_id = (person["name"], viewer_branch_id(by)) if person else ("", "")
    return build_card(review, name, branch_id, context)
