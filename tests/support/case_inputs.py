"""Valid input for any case fields, with a marker wherever text can be typed."""

import base64

TEXT, PHONE = "zq7märkér", "13957570421"


def api_body(fields, now, ids):
    """Fill every text field and every required one. ``ids`` has values by field name or kind."""
    body = {}
    for field in fields:
        if field.name in ids:
            body[field.name] = ids[field.name]
        elif field.required or takes_text(field):
            body[field.name] = _value(field, now, ids)
    return {name: value for name, value in body.items() if value is not None}


def takes_text(field):
    kinds = ("text", "prose", "texts", "phone", "file")
    return field.kind in kinds or any(map(takes_text, field.members))


def form_values(body, prefix=""):
    """Flatten an API body as a browser would submit it."""
    values = {}
    for name, value in body.items():
        if isinstance(value, list) and value and isinstance(value[0], dict):
            for index, row in enumerate(value):
                values |= form_values(row, f"{name}.{index}.")
        elif not isinstance(value, dict):
            values[prefix + name] = "on" if value is True else value
    return values


def _value(field, now, ids):
    if field.members:
        return [api_body(field.members, now, ids)]
    values = {
        **dict.fromkeys(("text", "prose"), TEXT),
        **dict.fromkeys(("number", "measure", "money", "minutes"), max(field.minimum, 1)),
        "texts": [TEXT],
        "phone": PHONE,
        "file": {"name": f"{TEXT}.txt", "content": base64.b64encode(TEXT.encode()).decode()},
        "choice": next(iter(field.choices), None),
        "choices": [*field.choices][:1],
        "date": now.date().isoformat(),
        "moment": now.replace(microsecond=0).isoformat(),
        "yes": True,
    }
    return values.get(field.kind, ids.get(field.kind))
