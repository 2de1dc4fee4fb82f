# The functions that .ci/monitoring and .ci/alerts/paging use to run a Prometheus at the address $web, and to ask it.
files=resources/monitoring

# Starts Prometheus with the shipped rules, and with the configuration from standard input.
start_prometheus() {
  cp $files/alerts.yml "$work"
  cat >"$work/prometheus.yml"
  prometheus --config.file "$work/prometheus.yml" --storage.tsdb.path "$work/data" --web.listen-address "$web" 2>"$work/prometheus.log" &
}

get() { curl -fsS --noproxy '*' "$@"; }
query() { get "http://$web/api/v1/query" --data-urlencode "query=$1"; }
values() { query "$1" | jq -r '.data.result[].value[1]'; }
equals() { is "$(values "$1")" "$2"; }
number() { values "$1" | grep '^[0-9]'; }
all_have_numbers() { local one; while read -r one; do number "$one" >/dev/null || { echo "no number from $one"; return 1; }; done <<<"$1"; }

# Prints the queries of the dashboard's panels whose title matches, with the variables filled in as Grafana does.
panel() {
  jq -r --arg title "^($1)\$" '.panels[] | select(.title | test($title)) | .targets[]?.expr' $files/dashboard.json |
    sed 's/\$job/ticketing/g; s/\$__rate_interval/10m/g'
}
