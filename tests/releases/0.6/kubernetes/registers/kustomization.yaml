namePrefix: registers-
labels: [{pairs: {service: registers}, includeSelectors: true, includeTemplates: true}]
resources: [../service]
secretGenerator: [{name: settings, envs: [settings.env]}]
