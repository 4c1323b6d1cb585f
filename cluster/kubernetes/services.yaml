# Gives each node its name, carillon-0.carillon-nodes.NAMESPACE.svc.
apiVersion: v1
kind: Service
metadata:
  name: carillon-nodes
  labels:
    app.kubernetes.io/name: carillon
spec:
  clusterIP: None
  # No node is ready before the nodes have found each other.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: carillon
    app.kubernetes.io/component: node
  ports:
    - {name: grpc, port: 7600, targetPort: grpc}
    - {name: metrics, port: 7690, targetPort: metrics}
---
# For clients and browsers: any node that is ready.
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
