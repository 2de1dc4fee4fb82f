# A Ticketing cluster of three nodes, with its monitor. docs/containers.md explains how to create its two Secrets and how to operate it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service.yaml
  - stateful-set.yaml
  - disruption-budget.yaml
  - network-policy.yaml
  - monitor.yaml
configMapGenerator:
  - name: ticketing-names
    files: [names.yaml]
    # The monitor follows changes of the file, so it need not be restarted with a ConfigMap of a new name.
    options: { disableNameSuffixHash: true }
images:
  - name: ticketing
    # Replace this with the registry to which you pushed the image.
    newName: registry.example.com/ticketing
    newTag: 0.7.0
