# The part of .ci/deployment that tests installer/compose.
echo "Compose"
mkdir "$work/compose" && cd "$work/compose" || exit 2
cp "$root/installer/compose/compose.yaml" .
check "the file is refused without a fingerprint" contains "$(docker-compose config 2>&1)" TICKETING_IDENTITY_FINGERPRINT
check "the manual's commands create the other files" follow_manual '## Compose' '^docker' || finish
check "a folder without a monitor token is accepted" sh -c "grep -v MONITOR_TOKEN .env >older.env && docker-compose --env-file older.env config --quiet"
check "Compose accepts the file" docker-compose config --format json --output project.json || finish
forget_events
python3 "$root/.ci/containers/compose.py" project.json >"$work/compose.log" 2>&1 &
compose=$!
check "all three nodes and the monitor become healthy" eventually happened '^healthy' 4 || finish

published=(--server "127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227" --client-token-file client-tokens/operator)
token=$(ticketing acquire held --lease 3600 "${published[@]}")
check "a client gets a lock through the published ports" test "${token:-0}" -gt 0
check "and can release it by force" ticketing force-release held --yes --token "$token" "${published[@]}" --observer-token-file observer-token
token=$(ticketing acquire inner --lease 3600 "${published[@]}")
check "force-release works in a container" inside ticketing-2 ticketing force-release inner --yes --token "$token" "${operator[@]}"
check "so does members list" inside ticketing-0 ticketing members list --raft raft-0:5425,raft-1:5425,raft-2:5425
address=$(awk '$1 == "started" && $2 == "ticketing-0" { print $3; exit }' "$work/events")
check "a node's client port is open in the default network" accepts "$address:5225"
check "its raft port is not" refuses "$address:5425"
for target in $(sed -n '/^scrape_configs/,$p' "$root/resources/monitoring/prometheus.yml" | grep -oE '127\.0\.0\.1:[0-9]+'); do
  check "the sample Prometheus finds metrics at $target" curl -fsS -o /dev/null "http://$target/metrics"
done
ticketing acquire payment:1 "${published[@]}" -- true
check "the monitor observes the cluster, and knows a key's team" eventually monitor_shows http://127.0.0.1:9474 'pattern="payment:.*team="Payments"'
check "it writes the journal, which every node keeps on disk" eventually journal_is_complete "${published[@]}" --observer-token-file observer-token
stop $compose
check "all containers exit with code 0" happened '^exited .* 0$' 4
