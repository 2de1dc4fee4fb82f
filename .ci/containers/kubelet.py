"""Plays the scheduler, the kubelet, the DNS and the network plugin for the pods of one namespace of a real API server.

The arguments are the API server's URL, its certificate, a token and the namespace. Names resolve only while the file dns-on exists
in the playground. Only the features that installer/kubernetes uses are implemented.
"""

import base64
import json
import os
import re
import ssl
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

from runtime import IMAGE, PLAYGROUND, Container, Network, record, run, write_hosts

URL, CERTIFICATE, TOKEN, NAMESPACE = sys.argv[1:]
CORE = f"/api/v1/namespaces/{NAMESPACE}"
HTTP = urllib.request.build_opener(
    urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=CERTIFICATE))
)
POLL_SECONDS = 0.5


def api(path, method="GET", body=None):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": kind}
    with HTTP.open(urllib.request.Request(URL + path, body and json.dumps(body).encode(), headers, method=method)) as response:
        return json.load(response)


def secret(name):
    return {key: base64.b64decode(value) for key, value in api(f"{CORE}/secrets/{name}")["data"].items()}


def expand(text, variables):
    return re.sub(r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), text)


def selects(selector, pod):
    return selector.get("matchLabels", {}).items() <= pod["metadata"]["labels"].items()


class SecretVolume:
    """A directory with the kubelet's layout: each key is a link into ..data, which is replaced atomically."""

    def __init__(self, source, group):
        self.directory = Path(tempfile.mkdtemp(dir=PLAYGROUND))
        self.directory.chmod(0o755)
        self._source, self._group, self._keys = source, group, {}
        self.update()

    def update(self):
        keys = secret(self._source["secretName"])
        if keys == self._keys:
            return
        version = Path(tempfile.mkdtemp(prefix="..", dir=self.directory))
        version.chmod(0o755)
        for key, value in keys.items():
            (version / key).write_bytes(value)
            (version / key).chmod(self._source["defaultMode"])
            os.chown(version / key, 0, self._group)
        (self.directory / "..next").symlink_to(version.name)
        (self.directory / "..next").replace(self.directory / "..data")
        for key in keys.keys() - self._keys.keys():
            (self.directory / key).symlink_to(f"..data/{key}")
        for key in self._keys.keys() - keys.keys():
            (self.directory / key).unlink()
        self._keys = keys


class Probe:
    def __init__(self, settings, container, address, passing):
        request = settings["httpGet"]
        port = next(port["containerPort"] for port in container["ports"] if request["port"] in (port["name"], port["containerPort"]))
        self._url, self._settings = f"http://{address}:{port}{request['path']}", settings
        self._due = self._failures = 0
        self.passing = passing

    def update(self):
        if time.monotonic() < self._due:
            return
        self._due = time.monotonic() + self._settings["periodSeconds"]
        try:
            HTTP.open(self._url, timeout=self._settings["timeoutSeconds"]).close()
            self.passing, self._failures = True, 0
        except OSError:
            self._failures += 1
            self.passing = self.passing and not self.has_failed()

    def has_failed(self):
        return self._failures >= self._settings["failureThreshold"]


class Pod:
    """Runs a pod until it is deleted. A container that exits or fails a probe is not restarted, so that the test notices."""

    def __init__(self, pod):
        self.latest = pod
        self.name = pod["metadata"]["name"]
        self._path = f"{CORE}/pods/{self.name}"
        (self._spec,) = pod["spec"]["containers"]
        security = pod["spec"]["securityContext"]
        self._group = security.get("fsGroup", 0)
        self._secrets = []
        self._container = Container(self.name, [NETWORK], PLAYGROUND / "hosts", f"{security['runAsUser']}:{security['runAsGroup']}")
        self.address = self._container.addresses[NETWORK]

    def run(self):
        api(f"{self._path}/binding", "POST", {"metadata": {"name": self.name}, "target": {"name": "machine"}})
        volumes = {volume["name"]: volume for volume in self.latest["spec"]["volumes"]}
        for mount in self._spec["volumeMounts"]:
            self._container.mount(self._directory_of(volumes[mount["name"]]), mount["mountPath"], mount.get("readOnly", False))
        variables = {}
        for variable in self._spec["env"]:
            variables[variable["name"]] = self._value_of(variable, variables)
        self._container.start([expand(argument, variables) for argument in self._spec.get("args", IMAGE["Cmd"])], variables)
        self._supervise()
        metadata = self.latest["metadata"]
        self._container.stop(metadata.get("deletionGracePeriodSeconds", 0))
        self._report(False)
        if "deletionTimestamp" in metadata:
            self._container.remove()
            api(self._path, "DELETE", {"gracePeriodSeconds": 0})

    def _directory_of(self, volume):
        if "secret" in volume:
            self._secrets.append(SecretVolume(volume["secret"], self._group))
            return self._secrets[-1].directory
        if "emptyDir" in volume:
            directory = Path(tempfile.mkdtemp(dir=PLAYGROUND))
        else:
            directory = PLAYGROUND / volume["persistentVolumeClaim"]["claimName"]
            (directory / "lost+found").mkdir(0o700, parents=True, exist_ok=True)
        os.chown(directory, 0, self._group)
        directory.chmod(0o2775)
        return directory

    def _value_of(self, variable, earlier):
        source = variable.get("valueFrom", {})
        if "fieldRef" in source:
            return self.latest["metadata"][source["fieldRef"]["fieldPath"].removeprefix("metadata.")]
        if "secretKeyRef" in source:
            return secret(source["secretKeyRef"]["name"])[source["secretKeyRef"]["key"]].decode()
        return expand(variable["value"], earlier)

    def _supervise(self):
        startup, liveness, readiness = (
            Probe(self._spec[f"{kind}Probe"], self._spec, self.address, passing=kind == "liveness")
            for kind in ("startup", "liveness", "readiness")
        )
        self._report(False)
        while not ("deletionTimestamp" in self.latest["metadata"] or self._container.has_exited()):
            started, ready = startup.passing, readiness.passing
            for part in self._secrets + ([liveness, readiness] if started else [startup]):
                part.update()
            if startup.has_failed() or liveness.has_failed():
                return
            if startup.passing != started:
                record("live", self.name)
            if readiness.passing != ready:
                record("ready" if readiness.passing else "unready", self.name)
                self._report(readiness.passing)
            time.sleep(POLL_SECONDS)

    def _report(self, ready):
        condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": time.strftime("%FT%TZ", time.gmtime())}
        status = {"phase": "Running", "podIP": self.address, "podIPs": [{"ip": self.address}], "conditions": [condition]}
        api(f"{self._path}/status", "PATCH", {"status": status})


def published_names():
    for part in api(f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices")["items"]:
        service = f"{part['metadata']['labels']['kubernetes.io/service-name']}.{NAMESPACE}.svc"
        for endpoint in part["endpoints"] or []:
            if endpoint["conditions"]["ready"]:
                yield endpoint["addresses"][0], f"{endpoint['hostname']}.{service}"
                yield endpoint["addresses"][0], service


def enforce_policies(pods):
    """Filters the new connections to each pod as the network policies demand."""
    policies = [item["spec"] for item in api(f"/apis/networking.k8s.io/v1/namespaces/{NAMESPACE}/networkpolicies")["items"]]
    for pod in pods:
        selecting = [policy for policy in policies if selects(policy["podSelector"], pod.latest)]
        rules = ["iif lo accept", "tcp flags & (syn | ack) != syn accept", "meta l4proto != tcp accept"]
        for rule in (rule for policy in selecting for rule in policy["ingress"]):
            ports = ", ".join(str(port["port"]) for port in rule["ports"])
            peers = [peer for peer in pods if any(selects(source["podSelector"], peer.latest) for source in rule.get("from", []))]
            sources = [peer.address for peer in peers] if "from" in rule else ["0.0.0.0/0"]
            rules += [f"ip saddr {source} tcp dport {{ {ports} }} accept" for source in sources]
        chain = f"type filter hook input priority 0; policy {'drop' if selecting else 'accept'}; {'; '.join(rules)};"
        table = f"flush ruleset\ntable ip network_policy {{\nchain input {{ {chain} }}\n}}\n"
        run("ip", "netns", "exec", pod.name, "nft", "-f", "-", input=table.encode())


def main():
    api("/api/v1/nodes", "POST", {"metadata": {"name": "machine"}})
    pods = {}
    while True:
        listed = {pod["metadata"]["uid"]: pod for pod in api(f"{CORE}/pods")["items"]}
        new = {uid: Pod(pod) for uid, pod in listed.items() if uid not in pods}
        pods = {uid: pod for uid, pod in pods.items() if uid in listed} | new
        for uid, pod in pods.items():
            pod.latest = listed[uid]
        if new:
            enforce_policies([pod for pod in pods.values() if "deletionTimestamp" not in pod.latest["metadata"]])
        for pod in new.values():
            threading.Thread(target=pod.run, daemon=True).start()
        write_hosts(PLAYGROUND / "hosts", published_names() if (PLAYGROUND / "dns-on").exists() else [])
        time.sleep(POLL_SECONDS)


NETWORK = Network(1)
main()
