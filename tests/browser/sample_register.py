"""A custom register with one row, for the page crawls."""


def add_register(office):
    chair = office.coordinator
    home = {"organisation_id": chair.organisation_id}
    columns = [{"name": "Name"}, {"name": "Members", "kind": "number", "unit": "people"}]
    body = {"title": "Reading clubs", "unit": "clubs", "counting": "stock", "names_people": True}
    key = office.post("custom-registers", body | home | {"columns": columns}, chair)[
        "custom_register_id"
    ]
    values = {"c1": "Riverside readers", "c2": 14}
    row = office.post(f"custom-registers/{key}/rows", home | {"values": values}, chair)
    office.known.update(custom_register_id=key, custom_row_id=row["custom_row_id"])
