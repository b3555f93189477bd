"""One page for a shift's day: the live list, "everyone is here" and the box that adds people.

A *pasted list* is a WeChat 接龙 or any other text that names people. The *copy* is the roster that
the page stores on the device, so that it goes on working offline.
"""
