namePrefix: activities-
labels: [{pairs: {service: activities}, includeSelectors: true, includeTemplates: true}]
resources: [../service]
secretGenerator: [{name: settings, envs: [settings.env]}]
