# The part of kubernetes.sh that tests where the real scheduler puts the pods. No kubelet runs, so the pods never start.
echo "Kubernetes: the pods' machines"
kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 >"$work/scheduler.log" 2>&1 &
control_plane+=($!)
# The volumes stand for network storage, which any machine can mount.
for machine in a b c; do
  kubectl create -f - <<END
apiVersion: v1
kind: Node
metadata: { name: $machine, labels: { kubernetes.io/hostname: $machine } }
status: { capacity: { cpu: 8, memory: 32Gi, pods: 100 } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-$machine }
spec: { capacity: { storage: 4Gi }, accessModes: [ReadWriteOnce], csi: { driver: disks.example, volumeHandle: $machine } }
END
  kubectl taint node $machine node.kubernetes.io/not-ready-
done >/dev/null

pods_are_on() { is "$(kubectl get pods -o 'jsonpath={.items[*].spec.nodeName}' | xargs -n 1 | sort | xargs)" "$1"; }
a_pod_waits() { contains "$(kubectl get pods -o 'jsonpath={.items[*].status.conditions[*].message}')" "topology spread"; }
# A real drain also taints the machine, but waits for a kubelet to confirm the deletion.
drain() { kubectl taint node "$1" drained:NoSchedule && kubectl delete pod --field-selector "spec.nodeName=$1" --force --wait=false; }

kubectl scale statefulset ticketing --replicas 3 >/dev/null
check "each pod gets its own machine" eventually pods_are_on 'a b c'
check "a machine is drained" drain a
check "its pod waits, and does not join another pod" eventually a_pod_waits
kubectl taint node a drained- >/dev/null
check "the pod returns with its machine" eventually pods_are_on 'a b c'

kubectl delete statefulset ticketing >/dev/null
kubectl delete node b c >/dev/null
kubectl delete pod --all --force >/dev/null 2>&1
check "the overlay for small clusters is valid" kubectl apply -k installer/kubernetes-small --validate=strict --warnings-as-errors
check "it lets the three nodes and the monitor share one machine" eventually pods_are_on 'a a a a'
