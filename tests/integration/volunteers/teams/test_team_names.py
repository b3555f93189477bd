"""A team that is named after a woman who is left off shared lists does not name her."""

from tests.integration.volunteers.claimants import add_listed
from tests.integration.volunteers.left_off import leave_off
from tests.integration.volunteers.teams.teams_helpers import create_team


def test_only_the_teams_office_reads_her_name(service):
    team_id = create_team(service, name="陈丽华服务队").json["team_id"]
    leave_off(service, add_listed(service, "陈丽华"))

    def read_names(by):
        [listed] = service.call("GET", "/teams", by).json["items"]
        return {listed["name"], service.call("GET", f"/teams/{team_id}", by).json["name"]}

    assert read_names("volunteer") == {"一名志愿者服务队"}
    assert read_names("coordinator") == {"陈丽华服务队"}
