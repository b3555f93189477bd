%% End the stalls of queue members within seconds. Run it on every node of a cluster, as
%% docs/operate/cluster.md describes.
%%
%% A former leader that returns with unconfirmed entries can ignore the snapshot that the new leader
%% sends. The new leader then waits two minutes for a reply, and no setting shortens that wait. If
%% the third node fails meanwhile, the queue has no majority and confirms no event.
%%
%% This loop finds such transfers, and lets the leader send the snapshot again. It changes no data.

PauseMilliseconds = 3000.

%% These are RabbitMQ's internals, so any other form is an error, and is reported below.
ListSenders = fun
    (#{status := {sending_snapshot, Sender}}) when is_pid(Sender) -> [Sender];  % 4.2
    (#{status := {sending_snapshot, Sender, _Attempts}}) when is_pid(Sender) -> [Sender];  % 4.3
    (#{status := {snapshot_backoff, _Attempts}}) -> [];
    (#{status := Status}) when Status == normal; Status == suspended; Status == disconnected -> [];
    (Other) -> error({unknown_form, Other})
end.

ListMembers = fun
    ({Queue, leader, _}) ->
        case try ra:member_overview({Queue, node()}) catch exit:Stopped -> {error, Stopped} end of
            {ok, #{cluster := Members}, _} -> maps:to_list(Members);
            {Failure, _} when Failure == error; Failure == timeout -> [];
            Other -> error({unknown_form, Other})
        end;
    ({_Queue, _NotLeader, _}) -> [];
    (Other) -> error({unknown_form, Other})
end.

ListTransfers = fun() ->
    %% The table of queues is missing while RabbitMQ starts or stops.
    Queues = try ets:tab2list(ra_state) catch error:badarg -> [] end,
    [{Member, Sender}
     || Queue <- Queues, {Member, Peer} <- ListMembers(Queue), Sender <- ListSenders(Peer)]
end.

ReportOnce = fun(Reason) ->
    case put(has_reported, true) of
        true -> ok;
        undefined ->
            logger:error("end_stalls.erl does not know this RabbitMQ, and may miss stalls: ~tP",
                         [Reason, 20])
    end,
    []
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
    Transfers = try ListTransfers() catch _:Reason -> ReportOnce(Reason) end,
    [spawn(fun() -> RepeatIfIgnored(Transfer) end)
     || Transfer <- Transfers, lists:member(Transfer, Earlier)],
    Loop(Transfers)
end.

register(kindhours_end_stalls, spawn(fun() -> Watch([]) end)).
