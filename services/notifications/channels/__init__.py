"""Email, SMS, WeCom and WeChat: their settings, and the queues that send through them.

A *delivery* is one queued message to one recipient on one channel. A worker *leases* deliveries, so
that no other worker sends them meanwhile. Each channel's queue has three *lanes*:

- *alerts* warn the members of a rights desk (权益岗) that someone is in danger. They go out ahead
  of other deliveries, whatever the recipient's preferences.
- *codes* are the six-digit codes that reset a password or sign in.
- *notices* are all other messages.

A *group* is a WeCom group chat. A *push* is a request from WeChat's servers, such as the result of
a delivery.
"""
