"""A Chinese name stays on one line in the list of sign-ups, however narrow its column gets."""

from datetime import timedelta

_COUNT_LINES = """(cell, name) => {
  const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT);
  while (!texts.nextNode().data.includes(name));
  const range = document.createRange();
  range.selectNodeContents(texts.currentNode);
  return new Set([...range.getClientRects()].map((box) => box.top)).size;
}"""


def test_a_name_does_not_break(browsers):
    office = browsers.office
    activity = office.publish("巡河", begins=timedelta(days=3), lasts=timedelta(hours=2))
    volunteer = office.register_volunteer()
    office.sign_up(activity, volunteer)
    name = office.get("volunteers/me", volunteer)["name"]
    with browsers.open_as("organiser", language="en", width=1280, is_new=True) as page:
        page.goto(f"/organise/{activity['activity_id']}?tab=people&size=large")
        cell = page.locator("#f-people tbody th")
        cell.evaluate("(cell) => cell.style.setProperty('width', '1px')")
        assert cell.evaluate(_COUNT_LINES, name) == 1
