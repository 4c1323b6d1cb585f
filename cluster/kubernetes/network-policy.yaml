# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
# Allows API traffic only from the peers in the first rule. Add your clients' namespaces there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: carillon
  labels:
    app.kubernetes.io/name: carillon
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: carillon
      app.kubernetes.io/component: node
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 7600
        - port: 7680
    - from:
        - namespaceSelector: {}
      ports:
        - port: 7690
