"""Errors for news items on the home page."""

from shared.refusal import NotFound


class NoSuchNews(NotFound):
    """Raised when a news item does not exist or is hidden from the caller."""

    zh = "该新闻不存在或已撤回。"
    en = "This news item does not exist or has been withdrawn."
