namePrefix: volunteers-
labels: [{pairs: {service: volunteers}, includeSelectors: true, includeTemplates: true}]
resources: [../service]
secretGenerator: [{name: settings, envs: [settings.env]}]
