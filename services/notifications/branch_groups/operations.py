"""Send the announcements that wait for branches' groups."""

from dataclasses import dataclass, field

from services.notifications.channels.domain.channels import Channel
from services.notifications.channels.operations.send import ChannelState, run_channel
from services.notifications.channels.store.deliveries import Deliveries, list_waiting_groups
from services.notifications.context import Context
from shared.observability.logs import logger
from shared.security.keyring import KeyMissing


@dataclass
class BranchGroupSender:
    """Gives each group its own turn and back-off, so that none waits for another's backlog."""

    context: Context
    _states: dict[Channel, ChannelState] = field(default_factory=dict)

    def send_due(self) -> None:
        database = self.context.store.database
        for channel in list_waiting_groups(database):
            new_state = ChannelState(channel, self.context, lanes=("notices",))
            state = self._states.setdefault(channel, new_state)
            try:
                run_channel(state)
            except KeyMissing as error:
                logger().error("group_key_unreadable", branch=channel.branch_id, reason=str(error))
                continue
            if state.config is None:  # turned off; no other group gets what was meant for it
                Deliveries(database, channel).cancel_notices(self.context.clock())
