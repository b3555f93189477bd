# The base for every service; each overlay adds a name and settings.
resources: [web.yaml, worker.yaml]
patches: [{path: both.yaml, target: {kind: Deployment}}]
