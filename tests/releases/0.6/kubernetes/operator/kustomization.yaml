resources: [migrate.yaml, watch.yaml]
secretGenerator: [{name: operator, envs: [settings.env]}]
