%% End the stalls of queue members within seconds. Run it on every node of a cluster, as
%% docs/operate/cluster.md describes.
%%
%% A former leader that returns with unconfirmed entries can ignore the snapshot that the new leader
%% sends. The new leader then waits two minutes for a reply, and no setting shortens that wait. If
%% the third node fails meanwhile, the queue has no majority and confirms no event.
%%
%% This loop finds such transfers, and lets the leader send the snapshot again. It changes no data.

PauseMilliseconds = 3000.

ListTransfers = fun() ->
    [{Member, Sender}
     || {Queue, leader, _} <- ets:tab2list(ra_state),
        {ok, #{cluster := Members}, _} <- [ra:member_overview({Queue, node()})],
        {Member, #{status := {sending_snapshot, Sender}}} <- maps:to_list(Members)]
end.

RepeatIfIgnored = fun({Member, Sender}) ->
    case catch ra:key_metrics(Member) of
        #{state := State} when State == await_condition; State == follower; State == pre_vote ->
            logger:warning("~tp ignores its snapshot: sending it again", [Member]),
            %% The member stops waiting for entries. It is behind, so it cannot win the election.
            catch ra:trigger_election(Member),
            exit(Sender, timeout);
        _ReceivingOrUnreachable ->
            ok
    end
end.

Watch = fun Loop(Earlier) ->
    timer:sleep(PauseMilliseconds),
    %% The table of queues is missing while RabbitMQ starts or stops.
    Transfers = try ListTransfers() catch _:_ -> [] end,
    [spawn(fun() -> RepeatIfIgnored(Transfer) end)
     || Transfer <- Transfers, lists:member(Transfer, Earlier)],
    Loop(Transfers)
end.

register(kindhours_end_stalls, spawn(fun() -> Watch([]) end)).
