resources: [nginx.yaml]
configMapGenerator: [{name: nginx, files: [kindhours.conf]}, {name: nginx-main, files: [nginx.conf]}]
