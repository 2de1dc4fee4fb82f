# Gives each pod the name ticketing-N.ticketing.NAMESPACE.svc.
apiVersion: v1
kind: Service
metadata:
  name: ticketing
  labels:
    app.kubernetes.io/name: ticketing
spec:
  clusterIP: None
  # A node becomes ready only after it has reached the other nodes by name, so the names must exist before that.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ticketing
  ports:
    - { name: client-03, port: 5225 }
    - { name: client-04, port: 5226 }
    - { name: observer, port: 5325 }
    - { name: raft, port: 5425 }
    - { name: metrics, port: 9464 }
