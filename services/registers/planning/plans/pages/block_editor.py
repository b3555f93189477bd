"""The form that edits one block of a plan's text, on the plan's page.

The query opens it: ?edit=<block id> changes the block, ?add=<block id> adds text after it (?add=end
below the body), and ?item=<block id> attaches a plan item to it.
"""

from dataclasses import replace
from typing import NamedTuple, cast

from flask import Response, request

from services.registers.planning.plans import schemas
from services.registers.planning.plans.cases.document import BlockChange, ItemChoice, editor_of
from services.registers.planning.plans.domain import document, editing
from services.registers.planning.plans.domain.document import NoSuchBlock, TextBlock
from services.registers.planning.plans.domain.item_text import text_of_item
from services.registers.planning.plans.domain.review import short_title
from services.registers.planning.plans.domain.stated_targets import is_stated
from services.registers.planning.plans.pages.rows import (
    format_targets,
)
from services.registers.planning.plans.views.document import Plan, plan_url
from shared.pages import EditForm, Form, done, t
from shared.pages.form_data import form_to_json
from shared.pages.notices import Undo
from shared.storage.repeats import is_retry

_END = "end"
MODES = ("edit", "add", "item")
_ROW_ACTIONS = ("add_row", "remove_row")


class Editor(NamedTuple):
    """The open form, in one of MODES. Without a block it stands below the text."""

    mode: str
    form: Form
    block: TextBlock | None = None
    can_move_up: bool = False
    can_move_down: bool = False


def page_url(plan: Plan, block_id: str = "") -> str:
    return plan_url(plan.home["_id"], plan.span) + (f"#block-{block_id}" if block_id else "")


def open_editor(plan: Plan, mode: str, key: str) -> Editor | None:
    """Build the requested form. If its block is gone, offer to add what the user typed."""
    block = next((row for row in document.visible(plan.blocks) if row["id"] == key), None)
    if block is None:
        if mode == "add" and key == _END:
            return Editor(mode, Form({"style": "prose"}))
        return _offer_to_add_typed_text(plan)
    if mode == "add":
        return Editor(mode, Form({"style": "prose"}), block)
    if mode == "item":
        return Editor(mode, Form({"title": short_title(block["text"])}), block)
    values = {"marker": block["marker"], "text": block["text"], "style": document.style_of(block)}
    for top, row in enumerate(block["rows"]):
        values |= {f"cells.{top}.{left}.text": cell["text"] for left, cell in enumerate(row)}
    return Editor(
        mode,
        EditForm(values, record=plan.stored),
        block,
        can_move_up=editing.can_move(plan.blocks, key, is_up=True),
        can_move_down=editing.can_move(plan.blocks, key, is_up=False),
    )


def _offer_to_add_typed_text(plan: Plan) -> Editor | None:
    """Keep what the user typed into a block that a colleague has removed meanwhile."""
    cells = [text for name, text in request.form.items() if name.startswith("cells.") and text]
    typed = request.form.get("marker", "") + request.form.get("text", "") or "\n".join(cells)
    if not typed or request.form.get("action") == "remove" or is_retry(plan.stored):
        return None
    form = Form({"style": "prose"})
    form.submitted = request.form.copy()
    form.submitted["text"] = typed
    form.status = 409
    form.trouble = t(
        NoSuchBlock.zh + "您填写的内容仍在下方，可添加到文末。",
        NoSuchBlock.en + " Your text is still below, and you can add it at the end.",
    )
    return Editor("add", form)


def save_editor(plan: Plan, editor: Editor) -> Response:
    """Apply the open editor's form, and redirect.

    ``action`` is the pressed button. Every button of the edit form except "remove" saves the text
    first, including those that open another editor.
    """
    commands = editor_of(plan)
    form = editor.form
    block = editor.block
    if editor.mode == "add" or block is None:
        values = form.load(schemas.NewPlanBlock())
        key = commands.add(values["text"], values["style"], block["id"] if block else None)
        return done(page_url(plan, key), "已添加。", "Text added.")
    key = block["id"]
    action = form.submitted.get("action")
    if editor.mode == "item":
        commands.attach_item(key, cast(ItemChoice, form.load(schemas.PlanBlockItem())))
        return done(page_url(plan, key), "已设为工作事项。", "The paragraph is now a plan item.")
    if action == "remove":
        commands.remove(key)
        undo = Undo(page_url(plan), {"restore": key})
        if any(item_id in plan.items for item_id in block["item_ids"]):
            zh = "这段正文已删除，对应的工作事项仍在计划中。"
            en = "Paragraph removed. Its items stay in the plan."
            return done(page_url(plan), zh, en, undo=undo)
        return done(page_url(plan), "已删除该段。", "Paragraph removed.", undo=undo)
    before = plan.blocks
    commands.edit(key, _entered(form, block), action if action in ("up", "down") else None)
    # replace() makes a copy without the cached properties, so the edited text is loaded.
    saved = _confirmation(replace(plan), before)
    if action in MODES:
        return done(f"{page_url(plan)}&{action}={key}#editor", *saved)
    if action in _ROW_ACTIONS:
        return done(f"{page_url(plan)}&edit={key}#editor", *saved)
    if action in ("up", "down"):
        return done(f"{page_url(plan)}&edit={key}#editor", "已移动。", "Moved.")
    return done(page_url(plan, key), *saved)


def _confirmation(plan: Plan, before: list[TextBlock]) -> tuple[str, str]:
    """Confirm an edit, and name the first item with targets that its text no longer states."""
    for item, targets in plan.rows:
        old = text_of_item(before, item)
        new = text_of_item(plan.blocks, item)
        changed = targets if old != new else []
        if dropped := [
            goal for goal in changed if is_stated(goal, old) and not is_stated(goal, new)
        ]:
            goals = format_targets(dropped, "wanted")
            title = item["title"]
            return (
                f"已保存。“{title}”仍按原目标（{goals}）跟踪；如需调整，请打开该事项修改。",
                f"Saved. The old target is still tracked ({goals}). Open “{title}” to change it.",
            )
    return "已保存。", "Saved."


def _entered(form: Form, block: TextBlock) -> BlockChange:
    """Load a block's edit form. A table's fields are named cells.<row>.<column>.text."""
    schema = schemas.ChangedPlanBlock()
    body = form_to_json(schema, form.submitted)
    if block["rows"]:
        body["cells"] = [
            [
                form.submitted.get(f"cells.{top}.{left}.text", cell["text"])
                for left, cell in enumerate(row)
            ]
            for top, row in enumerate(block["rows"])
        ]
        removed = f"cells.{len(block['rows'])}."  # by a colleague, while it was still empty
        if any(text for name, text in form.submitted.items() if name.startswith(removed)):
            body["cells"].append([])  # which is refused, so that nothing is dropped unnoticed
        if (action := form.submitted.get("action")) in _ROW_ACTIONS:
            body[action] = form.submitted.get("row") or len(block["rows"]) - 1
    values: BlockChange = schema.load(body)
    return values
