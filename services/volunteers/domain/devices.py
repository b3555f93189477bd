"""Derive a readable device name from a User-Agent header."""

# The first match wins: user agents of earlier entries also contain the later tokens.
_BROWSERS = {
    "MicroMessenger": "WeChat",
    "DingTalk": "DingTalk",
    "HuaweiBrowser": "Huawei",
    "Edg": "Edge",
    "Firefox": "Firefox",
    "Chrome": "Chrome",
    "Safari": "Safari",
}
_SYSTEMS = {
    "HarmonyOS": "HarmonyOS",
    "Android": "Android",
    "iPhone": "iPhone",
    "iPad": "iPad",
    "Windows": "Windows",
    "Mac OS": "Mac",
    "Linux": "Linux",
}


def device_name(user_agent: str) -> str:
    """Return a name such as "Chrome · Android", or the start of an unrecognised user agent."""
    parts = [
        next((name for token, name in names.items() if token in user_agent), None)
        for names in (_BROWSERS, _SYSTEMS)
    ]
    return " · ".join(part for part in parts if part) or user_agent[:40]
