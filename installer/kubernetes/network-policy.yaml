# The raft port has no password, so only the nodes may reach it. This works only with a network plugin that enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ticketing
  labels:
    app.kubernetes.io/name: ticketing
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: ticketing
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: ticketing
      ports:
        - port: 5425
    # The client ports and the observer port require tokens, and the metrics contain no keys. Add "from" to restrict them further.
    - ports:
        - port: 5225
        - port: 5226
        - port: 5325
        - port: 9464
