# Keeps a drain of machines from evicting a majority of the nodes.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ticketing
  labels:
    app.kubernetes.io/name: ticketing
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ticketing
