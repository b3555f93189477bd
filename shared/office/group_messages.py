"""The preview of a group message, the notice after it is sent, and its copy for WeChat."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from shared.language.english import agree
from shared.pages import Bilingual, Form
from shared.parsing.text import clean_text


class CopiedMessage(NamedTuple):
    """A sent message, its text as typed, and what *Copy text* offers for WeChat instead."""

    message: Mapping[str, Any]
    typed_text: str
    copied_text: str

    @property
    def has_hidden_parts(self) -> bool:
        return self.copied_text != clean_text(self.typed_text)


def find_unseen_preview(form: Form, typed: str, cleaned: str) -> str:
    """Return the text as recipients will read it, if it hides parts that its writer has not seen.

    The form then comes back with the macro ``preview``, and sending it again confirms the text.
    """
    is_seen = str(form.value("previewed") or "").split() == cleaned.split()
    return "" if cleaned == typed or is_seen else cleaned


def describe_sent_message(recipients: int, unreachable: int) -> Bilingual:
    """Say how many people got the message, and what to do about those who cannot read it."""
    if unreachable == recipients:
        return Bilingual(
            "消息已保存，但接收人都没有账号，看不到站内消息。请复制内容，用微信转告。",
            "The message is saved, but no recipient has an account to read it in. "
            "Copy the text and send it by WeChat.",
        )
    zh = f"消息已发给{recipients}人。"
    en = agree(f"Message sent to {recipients} [person|people].", recipients)
    if unreachable:
        zh += f"其中{unreachable}人没有账号，看不到站内消息，请复制内容，用微信转告。"
        en += agree(
            f" {unreachable} [has|have] no account to read it in. "
            "Copy the text and send it by WeChat.",
            unreachable,
        )
    return Bilingual(zh, en)
