"""Create the example district's own register, of workshops that employ women."""

from deploy.example.state import ExampleCounty

_COLUMNS = (
    {"name": "工坊名称", "required": True},
    {"name": "开办日期", "kind": "counting_date"},
    {"name": "带动就业", "kind": "number", "unit": "人"},
)
_WORKSHOPS = (  # name, village, days since it opened, women employed
    ("青禾竹编工坊", "青禾村妇联", 900, 24),
    ("溪南茶叶工坊", "溪南村妇联", 500, 37),
    ("长塘糕点工坊", "长塘村妇联", 200, 12),
)


def list_workshops(example: ExampleCounty) -> None:
    register = {"title": "巾帼共富工坊", "unit": "处", "counting": "stock", "columns": _COLUMNS}
    scope = {"organisation_id": example.county_id, "levels": ["town", "village"]}
    key = example.coordinator.post("custom-registers", {**register, **scope})["custom_register_id"]
    for name, village, days_ago, employed in _WORKSHOPS:
        values = {"c1": name, "c2": example.date(-days_ago), "c3": employed}
        row = {"organisation_id": example.organisations[village], "values": values}
        example.coordinator.post(f"custom-registers/{key}/rows", row)
