"""An office that imports rotas into a duty."""

from tests.integration.activities.duties.office import DECEMBER, DutyOffice

NAMES = ("沈桂芳", "顾玉兰", "陶春梅")


class RotaOffice(DutyOffice):
    """A duty whose people are NAMES."""

    def __init__(self, service, **fields):
        super().__init__(service, **fields)
        self.people = {name: service.put_volunteer(name=name) for name in NAMES}
        self.ok("POST", "/people", {"volunteer_ids": [*self.people.values()]})

    def paste(self, text, month=DECEMBER):
        known_ids = {rota["rota_id"] for rota in self.rotas(month)}
        rotas = self.act("rotas", {"text": text}, month)["items"]
        return next(rota for rota in rotas if rota["rota_id"] not in known_ids)

    def rotas(self, month=DECEMBER):
        return self.ok("GET", f"/months/{month}/rotas")["items"]

    def do(self, action, rota, **body):
        rotas = self.act(f"rotas/{action}", {"rota_id": rota["rota_id"], **body})["items"]
        return next((row for row in rotas if row["rota_id"] == rota["rota_id"]), None)

    def answer(self, rota, kind, label="", **body):
        question = next(row for row in rota["questions"] if row["kind"] == kind)
        if not body:
            body = {"value": next(o["value"] for o in question["options"] if label in o["label"])}
        return self.do("answers", rota, key=question["key"], **body)

    def seats(self, month=DECEMBER):
        """Return each seat as "4 沈桂芳 drafted", with "pm" after the day of an afternoon."""
        return [
            f"{int(row['start'][8:10])}{'pm' * (row['start'][11:13] == '06')} "
            f"{seat['name']} {seat['state']}"
            for row in self.rows(month)
            for seat in row["people"]
        ]
