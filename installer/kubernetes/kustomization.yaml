# A Ticketing cluster of three nodes. docs/containers.md explains how to create its two Secrets and how to operate it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service.yaml
  - stateful-set.yaml
  - disruption-budget.yaml
  - network-policy.yaml
images:
  - name: ticketing
    # Replace this with the registry to which you pushed the image.
    newName: registry.example.com/ticketing
    newTag: 0.4.0
