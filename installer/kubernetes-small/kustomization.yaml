# The cluster of ../kubernetes for tests on one or two machines. Its pods may share a machine, whose loss then stops the cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
patches:
  - target: { kind: StatefulSet, name: ticketing }
    patch: |
      - op: remove
        path: /spec/template/spec/topologySpreadConstraints/0/minDomains
