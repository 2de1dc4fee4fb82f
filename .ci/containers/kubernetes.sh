# The part of .ci/deployment that tests installer/kubernetes.
echo "Kubernetes: the manifests"
mkdir "$work/kubernetes" && cd "$work/kubernetes" || exit 2
mkdir installer && cp -R "$root"/installer/kubernetes* installer
api=https://127.0.0.1:6443
api_token=$(openssl rand -hex 16)
make_certificate .
openssl genrsa -out accounts.pem 2048 2>/dev/null
echo "$api_token,test,test,system:masters" >users.csv
{
  kubectl config set-cluster test --server $api --certificate-authority "$PWD/certificate.pem"
  kubectl config set-credentials test --token "$api_token"
  kubectl config set-context test --cluster test --user test --namespace locks
  kubectl config use-context test
} >/dev/null
etcd --data-dir /run/etcd >etcd.out 2>&1 &
control_plane=($!)
kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 10.1.0.1 --endpoint-reconciler-type none \
  --service-cluster-ip-range 10.96.0.0/24 --tls-cert-file certificate.pem --tls-private-key-file key.pem --token-auth-file users.csv \
  --service-account-issuer test --service-account-key-file accounts.pem --service-account-signing-key-file accounts.pem >"$work/api-server.log" 2>&1 &
control_plane+=($!)
check "an API server starts" eventually kubectl get --raw /readyz || finish
kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
  --controllers statefulset,deployment,replicaset,endpointslice,disruption,serviceaccount,persistentvolume-binder >"$work/controllers.log" 2>&1 &
control_plane+=($!)

check "the manual's commands create the namespace and the Secrets" follow_manual '### Install' 'apply\|rollout' || finish
check "it accepts the manifests strictly, and without a warning about the restricted security level" \
  kubectl apply -k installer/kubernetes --validate=strict --warnings-as-errors || finish
python3 "$root/.ci/containers/kubelet.py" $api certificate.pem "$api_token" locks >"$work/kubelet.log" 2>&1 &
kubelet=$!

domain=ticketing.locks.svc
nodes=ticketing-0.$domain:5225,ticketing-1.$domain:5225,ticketing-2.$domain:5225
client=(--server "$nodes" --client-token-file client-tokens/billing)
ready_pods() { is "$(kubectl get statefulset ticketing -o 'jsonpath={.status.readyReplicas}')" "$1"; }
evict() { echo "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"$1\"}}" | kubectl create --raw "/api/v1/namespaces/locks/pods/$1/eviction" -f -; }
monitor=ticketing-monitor.locks.svc:9474
prometheus_sees() { monitor_shows "http://$monitor" "$1" --interface 10.1.0.254; }
is_still_held() { contains "$(ticketing keys --server "$nodes" --observer-token-file observer-token --json)" "$token"; }

echo "Kubernetes: the first start"
check "all three nodes and the monitor start at once, although no name resolves yet" eventually happened '^live' 4 || finish
check "no node is ready" happened '^ready ticketing-[0-2]' 0
check "the blind monitor is, so that Prometheus can reach it" eventually happened '^ready ticketing-monitor' 1
touch "$work/dns-on"
check "they become ready when the names resolve" eventually ready_pods 3 || finish
check "no container has exited" happened '^exited' 0
check "no node warns about its settings" exits_with 1 grep -iE '"WARN".*(token|heap|raft port|variable)' "$work"/ticketing-?.log
token=$(ticketing acquire held --lease 3600 "${client[@]}")
check "a client with a named token gets a lock" test "${token:-0}" -gt 0 || finish
check "the name of the Service is enough" ticketing acquire brief --server $domain:5225 --client-token-file client-tokens/billing -- true
check "members list works in a pod" contains "$(inside ticketing-0 ticketing members list 2>&1)" "ticketing-2.$domain:5425"
for port in 5226 9464; do check "the network policy admits clients at port $port" accepts ticketing-0.$domain:$port; done
check "and keeps them from the raft port" refuses ticketing-0.$domain:5425
check "the monitor observes the cluster" eventually prometheus_sees '^ticketing_monitor_observing 1'
check "it writes the journal, which every node keeps on disk" eventually journal_is_complete "${client[@]}" --observer-token-file observer-token
check "the network policy keeps all but Prometheus from it" refuses $monitor
ticketing acquire payment:1 "${client[@]}" -- true
check "it takes a key's team from the ConfigMap" eventually prometheus_sees 'pattern="payment:.*team="Payments"'

echo "Kubernetes: a rolling restart"
forget_events
kubectl rollout restart statefulset/ticketing >/dev/null
check "it finishes" kubectl rollout status statefulset/ticketing --timeout 300s || finish
check "each node exits with code 0, and only after the previous one is ready again" \
  is "$(grep -E '^(exited|ready)' "$work/events" | xargs)" "$(for n in 2 1 0; do echo "exited ticketing-$n 0 ready ticketing-$n"; done | xargs)"
check "the lock is still held" is_still_held

echo "Kubernetes: a machine fails"
leader=$(inside ticketing-0 ticketing members list 2>&1 | grep -i leader | grep -oE 'ticketing-[0-2]')
# Makes a pod's address stop answering, without closing any connection.
cut_off() { ip link set "$(kubectl get pod "$1" -o 'jsonpath={.status.podIP}')" down; }
cut_off "$leader"
check "the other nodes grant locks without the leader" eventually ticketing acquire "other-$RANDOM" --lease 1 "${client[@]}"
check "the leader's pod is reported as not ready" eventually ready_pods 2
other=ticketing-$(((${leader#*-} + 1) % 3))
budget_is_used() { is "$(kubectl get pdb ticketing -o 'jsonpath={.status.disruptionsAllowed}')" 0; }
eventually budget_is_used >/dev/null
check "the disruption budget refuses to evict a second pod" contains "$(evict $other 2>&1)" "disruption budget"
replace_pod() {
  forget_events
  kubectl delete pod "$leader" --grace-period 1 --wait=false && eventually happened "^live $leader" 1
}
check "the pod returns with a new address" replace_pod
check "the other nodes find it" eventually happened "^ready $leader" 1
# The other nodes have only just resolved the name, so Java's default cache would now hide the next address for the longest time.
cut_off "$leader"
check "it returns with yet another address" replace_pod
began=$SECONDS
PATIENCE_SECONDS=12 check "and is found within seconds" eventually happened "^ready $leader" 1
echo "        after $((SECONDS - began)) s"
eventually ready_pods 3 >/dev/null
check "the lock is still held" is_still_held
check "a client gets another lock" ticketing acquire invoice:1 "${client[@]}" -- true
check "the monitor has followed the cluster through all that" eventually prometheus_sees 'pattern="invoice:'

echo "Kubernetes: operations"
forget_events
cp client-tokens/billing old-token
openssl rand -hex 32 >client-tokens/billing
check "the manual's command updates the client tokens" follow_manual '### Change the client tokens' '^$'
check "the new token works" eventually ticketing acquire brief "${client[@]}" -- true
check "the old token is refused" eventually exits_with 6 ticketing acquire old --lease 1 --server "$nodes" --client-token-file old-token
echo '- {service: shop, prefix: "order:", team: Sales}' >>installer/kubernetes/names.yaml
check "a changed table of names is applied" kubectl apply -k installer/kubernetes
has_new_team() { ticketing acquire order:1 "${client[@]}" -- true && prometheus_sees 'team="Sales"'; }
check "the monitor follows it" eventually has_new_team
check "no pod was restarted for that" happened '^exited' 0
check "force-release works in a pod" inside "$leader" ticketing force-release held --yes --token "$token" "${operator[@]}"
check "its audit file is in the volume" grep -q held "$work/data-$leader/audit.jsonl"
token=$(ticketing acquire held --lease 3600 "${client[@]}")
check "the lock can be acquired again" test "${token:-0}" -gt 0

# The real port-forward needs a kubelet. Like it, this stand-in connects to the loopback address inside the pod.
mkdir stand-in
cat >stand-in/kubectl <<'END'
#!/bin/sh
[ "$1 $2 $3" = "-n locks port-forward" ] || exit 1
exec socat "TCP-LISTEN:${5%:*},bind=127.0.0.1,fork" "EXEC:ip netns exec ${4#pod/} socat - TCP\:127.0.0.1\:${5#*:}"
END
chmod +x stand-in/kubectl
without_network() { PATH=$PWD/stand-in:$PATH unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$@"; }
check "force-release works from outside through the manual's tunnel" without_network ticketing force-release held --yes --token "$token" \
  --server "$nodes" --client-token-file client-tokens/operator --observer-token-file observer-token \
  --tunnel-command "$(sed -n "s/.*--tunnel-command '\(.*\)'.*/\1/p" "$root/docs/containers.md")"

kubectl scale statefulset ticketing --replicas 0 >/dev/null
check "all nodes stop together" eventually happened '^exited .* 0$' 3 || finish
check "the monitor says that it is blind" eventually prometheus_sees '^ticketing_monitor_observing 0'
kubectl scale deployment ticketing-monitor --replicas 0 >/dev/null
check "it stops with code 0" eventually happened '^exited ticketing-monitor.* 0$' 1
kubectl wait --for delete pod --all --timeout 120s >/dev/null 2>&1
stop $kubelet
. "$root/.ci/containers/scheduling.sh"
{ kill -9 "${control_plane[@]}"; wait "${control_plane[@]}"; } 2>/dev/null
rm "$work"/{api-server,controllers,scheduler}.log
