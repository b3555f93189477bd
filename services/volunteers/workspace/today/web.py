"""The volunteers service's tasks on Today, the office's start page.

They give names only, so listing them is not written to the access log.
"""

from collections.abc import Iterator
from dataclasses import replace

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.roles import can_manage, is_second_factor_overdue
from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.views import list_with_closed_powers
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.sms_budget.views import ReachedLimit, list_reached_limits
from services.volunteers.imports.earlier_hours.operations.decisions import offer_approval
from services.volunteers.imports.earlier_hours.views import list_imports
from services.volunteers.membership.claims import views as claims_views
from services.volunteers.membership.listed_people.views import build_search
from services.volunteers.membership.records_holds.views import HOLD, list_hold_tasks
from services.volunteers.staff.api_keys import views as api_keys_views
from services.volunteers.staff.powers.views import list_desk_factor_tasks, list_regrant_tasks
from services.volunteers.workspace.secrets_file.store import load_offer
from services.volunteers.workspace.work_handovers.views import APPROVAL, list_approval_tasks
from shared.office.checklist import STEPS
from shared.office.import_tasks import list_import_tasks
from shared.office.listed_people import ADULTS_URL, CONFIRM_URL
from shared.office.tasks import MAX_PER_KIND, Action, Task, TaskKind
from shared.office.waiting_period import describe_wait, list_waiting_period
from shared.pages import Bilingual, now, t
from shared.pages.settings_menu import LOCAL_SETTINGS
from shared.pages.words import when
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity

_MAX_COUNT = 1000
_MAX_CLAIMS = 100
IMPORT = TaskKind(
    "volunteer_import",
    Bilingual("志愿者导入", "Volunteer import"),
    "/office/people/import",
    "upload",
)
EARLIER_HOURS = TaskKind(
    "earlier_hours",
    Bilingual("历史时长", "Earlier hours"),
    "/office/people/import-hours/records",
    "clock-history",
    is_decision=True,
)
CLAIM = TaskKind(
    "claim",
    Bilingual("待确认的认领", "Claims to decide"),
    claims_views.HREF,
    "person-check",
    is_decision=True,
)
PROVISIONAL = TaskKind(
    "password_reset",
    Bilingual("待当面确认的账号", "Accounts to confirm"),
    "/office/people?provisional=true",
    "key",
)
ENTRY = TaskKind(
    "id_check",  # the API's name for these people's tasks
    Bilingual("待确认的现场登记", "On-site entries to confirm"),
    CONFIRM_URL,
    "person-plus",
    is_decision=True,
)
ADULTS = TaskKind("unknown_age", Bilingual("年龄不明", "Unknown ages"), ADULTS_URL, "people")
API_KEY = TaskKind("api_key", Bilingual("API 密钥", "API keys"), api_keys_views.URL, "key")
SETUP = TaskKind("setup", Bilingual("设置", "Settings"), "/office/settings/all", "gear")


def list_tasks(by: Identity, *, context: Context) -> list[Task]:
    """List a coordinator's tasks. An organiser has none here."""
    if not (paths := by.paths("coordinator")):
        return []
    active = Search(paths=paths, status="active")
    # These people cannot use their permissions, such as leading a team, until they are confirmed.
    closed_ids = list_with_closed_powers(paths, context.store)
    resets = replace(active, provisional=True, closed_power_ids=closed_ids, limit=MAX_PER_KIND)
    return [
        *list_import_tasks(IMPORT, "volunteers", by, context.store.database),
        *EARLIER_HOURS.shorten(_earlier_hours_tasks(by, context)),
        *_claim_tasks(by, context),
        *_entry_tasks(by, context),
        *_unknown_age_task(by, context),
        *_reset_tasks(resets, by, context),
        *_setup_tasks(by, context),
        *list_waiting_period(by, context),
        *list_desk_factor_tasks(by, context=context),
        *list_regrant_tasks(by, context=context),
        *APPROVAL.shorten(list_approval_tasks(by, context=context)),
        *HOLD.shorten(list_hold_tasks(by, context=context)),
        *API_KEY.shorten(_api_key_tasks(by, context)),
    ]


def _earlier_hours_tasks(by: Identity, context: Context) -> Iterator[Task]:
    for record in reversed(list_imports(context.store, by.paths("coordinator"), "pending")):
        # Nobody approves her own import, unless there is no colleague who could.
        is_submitter = by.volunteer_id in record["submitters"]
        obstacle = offer_approval(record, by, context).obstacle if is_submitter else None
        if obstacle is None or obstacle.waits_until:
            yield EARLIER_HOURS.task(
                record["_id"],
                f"{EARLIER_HOURS.label}{t('：', ': ')}{record['file_name']}",
                record["source"],
                when(record["submitted_at"]),
                describe_wait(obstacle.waits_until) if obstacle else None,
                href=f"{EARLIER_HOURS.href}/{record['_id']}",
            )


def _api_key_tasks(by: Identity, context: Context) -> Iterator[Task]:
    for key in api_keys_views.list_keys_to_replace(by, context=context):
        is_active = key["status"] == "active"
        yield API_KEY.task(
            key["key_id"],
            t(f"更换“{key['name']}”的 API 密钥", f"Replace the API key of {key['name']}"),
            key["organisation"],
            t("即将到期", "It expires soon") if is_active else t("已失效", "It no longer works"),
            href=f"{API_KEY.href}/{key['key_id']}",
            actions=[Action(t("新建密钥", "New key"), f"{API_KEY.href}/new")],
            due=key["expires_on"] if is_active else None,
        )


def _claim_tasks(by: Identity, context: Context) -> list[Task]:
    """List the open claims, first those that were confirmed in person."""
    page = claims_views.list_open_claims(by, None, _MAX_CLAIMS, context.store)
    claims = {claim["claim_id"]: claim for claim in page["items"]}
    if page["next_cursor"]:
        more = claims_views.list_open_claims(
            by, None, MAX_PER_KIND, context.store, only_confirmed=True
        )
        claims |= {claim["claim_id"]: claim for claim in more["items"]}
    checker_ids = [claim["check"]["by"] for claim in claims.values() if claim["check"]]
    names = context.store.people.names(checker_ids) if checker_ids else {}
    tasks = [_claim_task(claim, names, by) for claim in claims.values()]
    return CLAIM.shorten(tasks, is_capped=bool(page["next_cursor"]))


def _claim_task(claim: claims_views.ClaimSummary, names: dict[str, str], by: Identity) -> Task:
    """Build a claim's task. ``names`` maps the ids of those who checked claims to their names.

    ``check`` is the result of meeting the claimant, and ``is_same`` says that the record is hers.
    Only someone other than the checker is offered Accept here.
    """
    href = f"{CLAIM.href}/{claim['claim_id']}"
    check = claim["check"]
    finding = ""
    actions = None
    if check and check["is_same"]:
        finding = t("{}已当面核对", "{} checked in person").format(names[check["by"]])
        if check["by"] != by.volunteer_id:
            accept = f"{href}/accept?then=/office"
            actions = [Action(t("同意认领", "Accept"), accept, {"documents_checked": ""})]
    elif check:
        finding = t("{}核对后认为不是同一人", "{} found two people").format(names[check["by"]])
    return CLAIM.task(
        claim["claim_id"],
        t(
            f"有人申请认领{claim['name']}的记录，请确认",
            f"Confirm the claim on {claim['name']}'s record",
        ),
        finding,
        str(claims_views.EVIDENCE_LABELS[claim["evidence"]]),
        when(claim["at"]),
        href=href,
        actions=actions,
        urgency="soon" if check and check["is_same"] else None,
    )


def _reset_tasks(search: Search, by: Identity, context: Context) -> list[Task]:
    people, has_more = context.store.people.search(replace(search, limit=search.limit + 1))
    namesakes = Namesakes(people)
    tasks = [
        PROVISIONAL.task(
            person["_id"],
            t(f"当面确认{person['name']}的账号", f"Confirm {person['name']}'s account in person"),
            namesakes.number(person),
            href=f"/office/people/{person['_id']}?tab=account",
            urgency="normal",
        )
        for person in _filter_manageable(people, by, context)
        if person["_id"] != by.volunteer_id
    ]
    return _shorten(PROVISIONAL, tasks, search if has_more else None, context)


def _entry_tasks(by: Identity, context: Context) -> list[Task]:
    search = build_search("confirmation", by, MAX_PER_KIND)
    people, has_more = context.store.people.search(search)
    tasks = [
        ENTRY.task(
            person["_id"],
            t(f"确认现场登记的{person['name']}", f"Confirm {person['name']}, entered on site"),
            t("您确认此人后，其服务时长才会计入", "The hours wait for your confirmation"),
            href=f"/office/people/{person['_id']}",
            actions=[Action(t("确认", "Confirm"), CONFIRM_URL, {"volunteer_id": person["_id"]})],
        )
        for person in people
        if person["_id"] != by.volunteer_id
    ]
    return _shorten(ENTRY, tasks, search if has_more else None, context)


def _shorten(
    kind: TaskKind, tasks: list[Task], more: Search | None, context: Context
) -> list[Task]:
    """Limit the tasks shown. ``more`` is the search that counts them, if not all were loaded."""
    total = context.store.people.count(more, _MAX_COUNT) if more else len(tasks)
    return kind.shorten(tasks, total=total, is_capped=total == _MAX_COUNT)


def _filter_manageable(people: list[Volunteer], by: Identity, context: Context) -> list[Volunteer]:
    if not people:
        return []
    ids = [by.volunteer_id, *(person["_id"] for person in people)]
    roles = {row["_id"]: row for row in context.store.people.find_many(ids, "grants")}
    actor = roles.get(by.volunteer_id)  # None for a caller without a profile
    return [row for row in people if not actor or can_manage(actor, roles[row["_id"]])]


def _unknown_age_task(by: Identity, context: Context) -> Iterator[Task]:
    if count := context.store.people.count(build_search("age", by), _MAX_COUNT):
        number = f"{count:,}{'+' if count == _MAX_COUNT else ''}"
        yield ADULTS.task(
            "",
            t(f"名单中有 {number} 人年龄不明", f"People of unknown age: {number}"),
            t(
                "确认其已成年后，才能为其排班",
                "They can take shifts once you confirm that they are adults",
            ),
            href=ADULTS_URL,
            actions=[Action(t("确认已成年", "Confirm adults"), ADULTS_URL)],
        )


def _setup_tasks(by: Identity, context: Context) -> Iterator[Task]:
    """Yield what the caller's own account and the top organisation still lack."""
    person = context.store.people.get(by.volunteer_id)
    paths = by.paths("administrator")
    root = context.store.organisations.root() if paths else None
    is_top = root is not None and root["path"] in paths
    for limit in list_reached_limits(by, is_top=is_top, context=context):
        yield _sms_limit_task(limit, context)
    if is_top:
        yield from _secrets_task(context)
    if is_second_factor_overdue(person, now()):
        yield _advice(
            t("建议开启两步验证", "Your account is protected only by a password"),
            t(
                "您能查看志愿者的个人信息，只用密码不够安全",
                "You can see volunteers' personal data",
            ),
            Action(t("开启两步验证", "Set up two-step verification"), "/me/second-factor"),
        )
    if is_top and root and root["code"] is None and root["level"] != "unit":
        href = f"/office/organisations/{root['_id']}/rename?then=/office"
        yield _advice(
            t("本单位还没有区划代码", "Your organisation has no area code yet"),
            t(
                "补填后，代为登记志愿者时就不必每次填写区划代码。",
                "Add it once, so that staff need not enter an area code for each new volunteer.",
            ),
            Action(t("补填区划代码", "Add the area code"), href),
        )
    if is_top and person["identity"]["kind"] == UNVERIFIED:
        href = f"/office/people/{person['_id']}/document?then=/office"
        yield _advice(
            t("您还没有填写证件号码", "Your profile has no ID number yet"),
            "",
            Action(t("补填证件号码", "Add ID number"), href),
        )


def _sms_limit_task(limit: ReachedLimit, context: Context) -> Task:
    key = "sms_code_limit"
    href = "/office/settings#sms-codes"
    label = t("调整上限", "Change the limit")
    detail = t("志愿者今天收不到验证码", "Volunteers get no more codes today")
    if limit.is_for_strangers:
        detail = t("未验证过的手机号今天收不到验证码", "Unverified numbers get no more codes today")
    if branch := limit.branch:
        key = f"{key}_{branch.id}"
        detail = f"{branch.name} · {detail}"
        href = f"{LOCAL_SETTINGS.href}?organisation_id={branch.id}#sms-codes"
        label = t("查看份额", "See the share")
    title = t("今天的短信验证码已达上限", "Today's limit of SMS codes is reached")
    actions = [Action(label, href)]
    return SETUP.task(key, title, detail, href=href, actions=actions, due=context.today)


def _secrets_task(context: Context) -> Iterator[Task]:
    """Ask for the secrets to be saved, unless the checklist on the same page does."""
    offer = load_offer(context.store.database)
    step = STEPS["secrets"]
    if not offer or offer["confirmed_at"]:
        return
    is_open, skipped = context.store.setup.get_checklist()
    if not is_open or "secrets" in skipped:
        actions = [Action(t("去保存", "Save it"), step.href)]
        yield SETUP.task(
            "secrets", str(step.title), str(step.detail), href=step.href, actions=actions
        )


def _advice(title: str, detail: str, action: Action) -> Task:
    return SETUP.task("", title, detail, href=action.href, actions=[action], urgency="advice")
