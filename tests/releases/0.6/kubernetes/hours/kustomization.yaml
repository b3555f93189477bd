namePrefix: hours-
labels: [{pairs: {service: hours}, includeSelectors: true, includeTemplates: true}]
resources: [../service]
secretGenerator: [{name: settings, envs: [settings.env]}]
