# `kindhours deploy kubernetes FOLDER` writes a copy of this with your settings; docs/operate/machines.md.
resources: [operator, volunteers, activities, hours, notifications, registers, nginx]
replicas: ${REPLICAS}
# The command that stops Kindhours selects by this label, which leaves the secrets and Services alone.
patches:
  - target: {kind: Deployment|Job}
    patch: "{kind: Any, metadata: {name: any, labels: {workload: kindhours}}}"
