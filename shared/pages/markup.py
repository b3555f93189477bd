"""Optional HTML attributes for templates."""

from markupsafe import Markup


def attributes(**values: object) -> Markup:
    """Return escaped attributes, each after a space. An underscore in a name becomes a hyphen.

    True gives a bare attribute. Empty values are left out, but the number 0 is kept.
    """
    parts = []
    for key, value in values.items():
        name = key.replace("_", "-")
        if value is True:
            parts.append(Markup(" {}").format(name))
        elif value or (value == 0 and value is not False):
            parts.append(Markup(' {}="{}"').format(name, str(value)))
    return Markup().join(parts)
