namePrefix: notifications-
labels: [{pairs: {service: notifications}, includeSelectors: true, includeTemplates: true}]
resources: [../service]
secretGenerator: [{name: settings, envs: [settings.env]}]
