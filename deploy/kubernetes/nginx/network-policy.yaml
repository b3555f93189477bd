# The web services trust X-Forwarded-For. A pod that reached them directly could claim any address,
# and so pass ADMIN_NETWORKS and the rate limits. This file is not in service/, where kustomize
# would add each service's label to the selector of nginx.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web-from-nginx}
spec:
  podSelector:
    matchLabels: {part: web}
    matchExpressions:
      - {key: service, operator: In, values: [volunteers, activities, hours, notifications, registers]}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {part: nginx}}}]
      ports: [{port: 8000}]
---
# nginx trusts X-Forwarded-For from TRUSTED_PROXIES. If that is the pods' network, any pod could
# claim an address through nginx, so `kindhours deploy` then requires KUBERNETES_INGRESS_NAMESPACE.
# Without either setting nginx trusts nobody, and this policy selects no pod, because one that
# admitted everybody would cancel the operator's own policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nginx-from-ingress}
spec:
  podSelector: {matchLabels: {part: "${GUARDED_PART}"}}
  policyTypes: [Ingress]
  ingress:
    - from: ${INGRESS_PODS}
      ports: [{port: 8080}]
    # The health checks ask each web service through nginx.
    - from: [{podSelector: {matchLabels: {part: watch}}}]
      ports: [{port: 8080}]
