"""The page on which a branch sets up, tests and turns off its WeCom group.

A branch is an organisation directly below the top one, such as a county in a city's installation.
Its group is a WeCom (企业微信) chat in which a bot announces the branch's activities. A branch
without a group of its own uses the site's, if there is one.
"""

from flask import Response

from services.notifications.branch_groups.views import describe_group
from services.notifications.branch_groups.web import save_group
from services.notifications.channels.domain.channels import GROUP, group_of
from services.notifications.channels.operations.configure import disable_channel, send_test
from services.notifications.channels.schemas import GroupInput
from services.notifications.context import Context
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.branches import choose_branch
from shared.pages.settings_menu import LOCAL_SETTINGS
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit

_HERE = f"{LOCAL_SETTINGS.href}/group"


def pages(context: Context) -> Pages:
    routes = Pages("local_group", __name__)

    @routes.route(_HERE, methods=["GET", "POST"])
    @allow("administrator", secret=True)
    def edit_group() -> Response:
        """Show the branch's group, and carry out the submitted form."""
        choice = choose_branch(context.store.database)
        by = current().volunteer_id
        title = t(LOCAL_SETTINGS.zh, LOCAL_SETTINGS.en)
        if (branch := choice.chosen) is None:
            return show("branch_page.html", title=title, choice=choice)
        lock_for_edit(branch.id)
        channel = group_of(branch.id)
        url = f"{_HERE}?organisation_id={branch.id}"
        group = describe_group(branch.id, context)
        edit = EditForm({"language": group["language"] or "zh"}, "group")
        test = Form(name="test")
        off = Form(name="off")
        if edit.sent and edit.attempt(
            lambda: save_group(channel, edit.load(GroupInput()), context)
        ):
            return done(url, "已保存。请发送测试消息。", "Saved. Send a test to check it.")
        if test.sent and test.attempt(lambda: send_test(channel, by, language(), context=context)):
            return done(url, "已提交，请在群里查收。", "Submitted. Check the group.")
        if off.sent and off.attempt(lambda: disable_channel(channel, by=by, context=context)):
            return done(url, "已停用。", "The group has been turned off.")
        if test.sent:
            form = test
        elif off.sent:
            form = off
        else:
            form = edit
        return show(
            "branch_groups/group.html",
            title=title,
            status=form.status,
            form=form,
            edit=edit,
            url=url,
            choice=choice,
            group=group,
            has_site_group=GROUP in context.store.sending.channels(),
        )

    return routes
