"""Force the stall that RabbitMQ sometimes suffers after a partition (shared/messaging/probes.py).

A queue's former leader returns with unconfirmed entries that reach past the new leader's snapshot.
It asks for the entries that it missed, gets that snapshot instead, and ignores it. The leader tries
again only after two minutes. Meanwhile the member passes nothing to the consumers on its node, and
the queue stops if it loses another member. deploy/rabbitmq/end_stalls.erl cuts that wait short.

The Erlang below arranges those conditions on the queue of check-outs, which a rush does by chance.
"""

from deploy.county.waiting import wait_for
from tests.faults import network
from tests.faults.network import Cut, Host
from tests.faults.servers import CREDIT_QUEUE, STALL_SCRIPT, BrokerCluster

_PREAMBLE = f"""
Queue = '%2F_{CREDIT_QUEUE}',
Metric = fun(Key, Node) -> maps:get(Key, ra:key_metrics({{Queue, Node}}), 0) end,
Append = fun(Count) ->
    Harmless = rabbit_fifo:make_purge_nodes([]),
    [ra:pipeline_command({{Queue, node()}}, Harmless, no_correlation, normal)
     || _ <- lists:seq(1, Count)]
end,
SeemsAlive = fun(Node) ->
    aten:register(Node),
    receive {{node_event, Node, State}} -> State == up after 500 -> false end
end,
"""
_TAKE_LEAD = """
{ok, _, Leader} = ra:members({Queue, node()}),
ra:transfer_leadership(Leader, {Queue, node()}),
Metric(state, node()) == leader.
"""
_APPEND_UNCONFIRMED = "Append(3000), Metric(commit_index, node())."
# An empty queue takes a snapshot after some dozens of entries. The leader must send nothing yet: a
# snapshot that arrives before the member has begun to wait is accepted.
_TAKE_SNAPSHOT = """
Metric(state, node()) == leader andalso begin
    {ok, #{cluster := Members}, _} = ra:member_overview({Queue, node()}),
    Queue ! {update_peer, {Queue, Absent}, #{status => suspended}},
    [exit(Sender, kill) || #{status := {sending_snapshot, Sender}} <- maps:values(Members)],
    Append(20),
    timer:sleep(500),
    Metric(snapshot_index, node()) > Confirmed + 10
end.
"""
# The member escapes the stall if its node's failure detector reports the new leader as dead. The
# detector lags, so it must first notice the cut, and then the return.
_SEES_OTHERS_DEAD = "nodes() == [] andalso not lists:any(SeemsAlive, Others)."
_SEES_OTHERS_ALIVE = "length(nodes()) == 2 andalso lists:all(SeemsAlive, Others)."
# A leader assumes that a member has all the entries sent to it, while fewer than 4,096 are open.
_RESUME_SENDING = """
Metric(state, node()) == leader andalso begin
    Next = Metric(last_index, node()) + 1,
    Assumed = #{status => normal, match_index => Confirmed, next_index => Next},
    Queue ! {update_peer, {Queue, Absent}, Assumed},
    Append(1),
    true
end.
"""
_IS_WAITING = "Metric(state, node()) == await_condition."
_IS_BEHIND = "Metric(last_applied, node()) =< Confirmed + 10."
_IS_LEADER = "Metric(state, node()) == leader."
_STOP_SCRIPT = "exit(whereis(kindhours_end_stalls), kill)."
_START_SCRIPT = f'ok = file:eval("{STALL_SCRIPT}").'
_COUNT_MEMBERS_BEHIND = """
length([
    Node
    || {Name, leader, _} <- ets:tab2list(ra_state),
       Node <- rabbit_nodes:list_running(),
       maps:get(last_applied, ra:key_metrics({Name, Node}), 0)
           < maps:get(snapshot_index, ra:key_metrics({Name, node()}), 0)
]).
"""


class ForcedStall:
    """The stall of one host's member of the queue of check-outs. It lasts until ``release``."""

    def __init__(self, broker: BrokerCluster, hosts: list[Host], number: int) -> None:
        self._broker = broker
        self._hosts = hosts
        self._number = number
        self._others = [other for other in range(len(hosts)) if other != number]
        self._confirmed = "0"  # the index of the last entry that a majority had before the cut

    def cut_off(self) -> None:
        """Cut the host off, and return once its member is bound to stall."""
        host = self._hosts[self._number]
        others = [self._hosts[number] for number in self._others]
        for number in range(len(self._hosts)):
            self._broker.evaluate(number, _STOP_SCRIPT)
        wait_for(lambda: self._holds(_TAKE_LEAD, self._number), "the queue's change of leader")
        network.cut_off(host, others, Cut.BOTH_WAYS)
        self._confirmed = self._evaluate(_APPEND_UNCONFIRMED, self._number)
        wait_for(lambda: self._holds_on_another(_TAKE_SNAPSHOT), "the new leader's snapshot")
        wait_for(lambda: self._holds(_SEES_OTHERS_DEAD, self._number), "the failure detector")

    def reconnect(self) -> None:
        """End the partition, and return once the member waits in vain or has escaped."""
        network.reconnect(self._hosts)
        wait_for(lambda: self._holds(_SEES_OTHERS_ALIVE, self._number), "the host's return")
        wait_for(lambda: self._holds_on_another(_RESUME_SENDING), "the new leader")
        wait_for(lambda: self._holds(_IS_WAITING, self._number) or not self.persists(), "the stall")

    def persists(self) -> bool:
        """Return whether the member still lacks the snapshot."""
        return self._holds(_IS_BEHIND, self._number)

    def release(self) -> None:
        """Start the script that ends stalls again, on every node."""
        for number in range(len(self._hosts)):
            self._broker.evaluate(number, _START_SCRIPT)

    def find_current_follower(self) -> int:
        """Return the number of a node whose member neither leads nor was cut off."""
        return next(number for number in self._others if not self._holds(_IS_LEADER, number))

    def _holds(self, condition: str, number: int) -> bool:
        return self._evaluate(condition, number) == "true"

    def _holds_on_another(self, condition: str) -> bool:
        return any(self._holds(condition, number) for number in self._others)

    def _evaluate(self, code: str, number: int) -> str:
        absent = self._broker.names[self._number]
        others = [self._broker.names[other] for other in self._others]
        variables = f"Absent = '{absent}', Others = {others}, Confirmed = {self._confirmed},"
        return self._broker.evaluate(number, _PREAMBLE + variables + code)


def wait_until_members_catch_up(broker: BrokerCluster, seconds: float) -> None:
    """Wait until no member of any queue lacks its leader's snapshot."""
    numbers = range(len(broker.nodes))
    wait_for(
        lambda: {broker.evaluate(number, _COUNT_MEMBERS_BEHIND) for number in numbers} == {"0"},
        "every member to catch up",
        seconds=seconds,
    )
