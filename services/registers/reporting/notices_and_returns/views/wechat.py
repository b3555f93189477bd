"""A notice as plain text, for the recipients who have no account and must get it by WeChat."""

from datetime import date

from shared.pages import t
from shared.pages.words import full_date
from shared.parsing.personal_numbers import hide_personal_numbers
from shared.parsing.text import clean_text


def write_for_wechat(sender: str, title: str, text: str, due: str) -> str:
    """Return the text, without mobile and ID numbers. An unsent form may lack any part."""
    lines = [t(f"【{sender}】{title}", f"{sender}: {title}"), text]
    try:
        day = full_date(date.fromisoformat(due))
        lines.append(t(f"请于{day}前办理。", f"Due {day}."))
    except ValueError:
        pass  # sending the form reports it
    return hide_personal_numbers(clean_text("\n".join(filter(None, lines))))
