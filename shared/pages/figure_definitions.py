"""The definition of each figure, as pages show it. docs/guide/figures.md repeats the wording."""

from typing import NamedTuple


class Definition(NamedTuple):
    """A figure's label and meaning, each in Chinese and English."""

    label: tuple[str, str]
    meaning: tuple[str, str]


DEFINITIONS = {
    "sessions": Definition(
        ("场次", "Sessions"),
        (
            "已结束且未取消、未作废的场次，按开始日期统计。不含课程的课次。",
            (
                "Shifts that have ended and were not cancelled or voided, dated by their start. "
                "Lessons of a course are not sessions."
            ),
        ),
    ),
    "activities_held": Definition(
        ("开展活动", "Activities held"),
        ("不含值班和培训的场次。", "Sessions other than those of duties and training."),
    ),
    "duty_days": Definition(
        ("值班天数", "Duty days"),
        (
            "有人到岗的值班日。每项值班每天算一天，不论几个班次。",
            (
                "Days on which somebody attended a duty. Each duty counts once a day, however many "
                "shifts it has."
            ),
        ),
    ),
    "reached": Definition(
        ("受益群众", "People reached"),
        (
            "活动负责人在活动成果中填写的受益人次，不含报名的人。按活动最后一场的日期统计。",
            (
                "The number that the organiser entered in the results, excluding sign-ups. It "
                "counts with the activity's last session."
            ),
        ),
    ),
    "activities": Definition(
        ("有服务时长的活动", "Activities with hours"),
        (
            "期间内计入过服务时长的活动。一个活动无论多少场，只算一个。",
            (
                "Activities with hours credited in the period. Each counts once, however many "
                "sessions it has."
            ),
        ),
    ),
    "volunteers": Definition(
        ("参与志愿者", "Active volunteers"),
        (
            "统计期间参加过服务或有导入时长的志愿者人数，每人只算一次。",
            "People with an attendance or imported hours in the period, each counted once.",
        ),
    ),
    "registered": Definition(
        ("注册志愿者", "Registered volunteers"),
        (
            "年末（本年为今天）在册且未退出的志愿者，含暂停服务的。",
            (
                "People on the books at the end of the year, or today for this year. Includes "
                "suspended volunteers, but not those who had left."
            ),
        ),
    ),
    "current": Definition(
        ("在岗志愿者", "Current volunteers"),
        (
            "目前在册，且未暂停服务、未退出的志愿者。",
            "Registered volunteers who are not suspended today.",
        ),
    ),
    "attendances": Definition(
        ("服务人次", "Attendances"),
        (
            (
                "一名志愿者参加一场服务算一人次，跨天的每天算一次。"
                "只统计已计入时长的，含补录和已确认的走访，不含冲销、作废的。"
                "导入的时长写明具体日期的，每条算一次；只有年月或没有日期的不算。"
            ),
            (
                "One per volunteer, shift and day, once it is on their statement. Includes back-"
                "entries and confirmed visits, but nothing reversed or voided. An imported "
                "entry is one if it has a full date, but not with only a month, a year or no date."
            ),
        ),
    ),
    "hours": Definition(
        ("服务时长", "Hours"),
        (
            "更正、冲销后实际计入的时长，含补录和日期在期间内的导入时长，不含培训。",
            (
                "Hours credited, after corrections and reversals. Includes back-entries and "
                "imported hours dated within the period, but not training."
            ),
        ),
    ),
    "fill_rate": Definition(
        ("满员率", "Fill rate"),
        (
            (
                "已结束的场次中，报名通过的人数占所需人数的比例。"
                "所需人数按岗位的最少人数计，未设的按名额计。"
                "超出所需的人数、已取消的场次和补录的活动不计。"
            ),
            (
                "The share of the people needed who were accepted, in shifts that have ended. A "
                "role needs its minimum, or else all its places. Extra people, cancelled shifts "
                "and logged past activities do not count."
            ),
        ),
    ),
    "no_shows": Definition(
        ("缺席率", "No-shows"),
        (
            (
                "已结束的场次中，报名通过却没有签到的人次所占的比例。已退出的报名和培训课程不计；"
                "整场都没有考勤记录的，不算缺席。"
            ),
            (
                "The share of accepted sign-ups without a check-in, in shifts that have ended. "
                "Withdrawn sign-ups and lessons of a course do not count. "
                "Nobody is absent from an unrecorded shift."
            ),
        ),
    ),
    "retention": Definition(
        ("新人留存率", "Newcomer retention"),
        (
            (
                "新志愿者中，首次服务后90天内又在另一天参加服务（不限组织）的比例，"
                "按首次服务的月份和组织统计。"
                "此前有导入时长的不算新人。某月的新人全部满90天后才统计。"
            ),
            (
                "The share of newcomers who served again, anywhere, on another day within 90 "
                "days. They count in the month and organisation of their first attendance, "
                "unless they have earlier imported hours. A month is judged 90 days after its "
                "end."
            ),
        ),
    ),
    "courses": Definition(
        ("培训期数", "Courses"),
        (
            "最后一次课已结束的课程和记为“培训班”的活动，按最后一天统计。一个班不论几天，只算一期。",
            (
                "Courses and activities that count as a class, dated by their last day once it is "
                "over. Each counts once, however many days it ran."
            ),
        ),
    ),
    "learners": Definition(
        ("参训人次", "Learners"),
        (
            (
                "至少到课一次的学员，每人每期算一次，不论是否结业，随课程一并统计。"
                "另加活动成果中填写的名单以外的参训人数。"
            ),
            (
                "One per person and course with at least one lesson attended, passed or not. They "
                "count when their course does, together with the other learners whose number is "
                "in its results."
            ),
        ),
    ),
    "consoled": Definition(
        ("慰问人次", "People visited"),
        (
            "慰问活动的人数、困难家庭已发放的慰问和手工填报的数字之和，同一天的慰问不重复计算。",
            (
                "The people of support visits, the gifts given to families in need, and typed "
                "figures. A gift on the day of a visit counts once."
            ),
        ),
    ),
    "consolation_money": Definition(
        ("慰问金", "Aid given"),
        ("上述慰问发放的金额。", "The money given on those support visits and with those gifts."),
    ),
    "trainings": Definition(
        ("培训记录", "Training records"),
        (
            "课程结业记录和妇联干部登记、导入的培训记录，不含已撤销的。",
            "Course passes, and training that staff recorded or imported, unless revoked.",
        ),
    ),
}
