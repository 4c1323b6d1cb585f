# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
# Gives each node a DNS name, such as carillon-0.carillon-nodes.NAMESPACE.svc.
apiVersion: v1
kind: Service
metadata:
  name: carillon-nodes
  labels:
    app.kubernetes.io/name: carillon
spec:
  clusterIP: None
  # The nodes must be able to find each other before any of them can become ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: carillon
    app.kubernetes.io/component: node
  ports:
    - {name: grpc, port: 7600, targetPort: grpc}
    - {name: metrics, port: 7690, targetPort: metrics}
---
# Routes clients and browsers to any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: carillon
  labels:
    app.kubernetes.io/name: carillon
spec:
  selector:
    app.kubernetes.io/name: carillon
    app.kubernetes.io/component: node
  ports:
    - {name: grpc, port: 7600, targetPort: grpc}
    - {name: console, port: 7680, targetPort: console, appProtocol: https}
