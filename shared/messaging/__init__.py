"""Carry events between the services through RabbitMQ.

The *relay* publishes the events in a service's outboxes. A *handler* processes the events of one
queue, in batches. Its name, such as "hours.keep_team", starts with its service and is also the
queue's name. An event that its handler can never process is *poison*, and becomes a *dead letter*
in a second queue. A batch that fails for another reason is *held*, and retried.
"""
