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
