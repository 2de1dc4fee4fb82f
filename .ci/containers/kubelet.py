"""Plays the scheduler, the kubelet, the DNS and the network plugin for the pods of one namespace of a real API server.

The arguments are the API server's URL, its certificate, a token and the namespace. Names resolve only while the file dns-on exists
in the playground. The address 10.1.0.254 stands for a pod in the namespace "monitoring". Only the features that installer/kubernetes
uses are implemented.
"""

import base64
import http.client
import json
import os
import re
import ssl
import sys
import tempfile
import threading
import time
import urllib.request
from contextlib import closing
from pathlib import Path

from runtime import IMAGE, PLAYGROUND, Container, Network, record, run, write_hosts

URL, CERTIFICATE, TOKEN, NAMESPACE = sys.argv[1:]
CORE = f"/api/v1/namespaces/{NAMESPACE}"
HTTP = urllib.request.build_opener(
    urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=CERTIFICATE))
)
POLL_SECONDS = 0.5
# No network policy applies to the kubelet's probes.
KUBELET_ADDRESS = "10.1.0.253"
OTHER_NAMESPACES = {"10.1.0.254": {"metadata": {"labels": {"kubernetes.io/metadata.name": "monitoring"}}}}


def api(path, method="GET", body=None):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": kind}
    with HTTP.open(urllib.request.Request(URL + path, body and json.dumps(body).encode(), headers, method=method)) as response:
        return json.load(response)


def secret(name):
    return {key: base64.b64decode(value) for key, value in api(f"{CORE}/secrets/{name}")["data"].items()}


def files_of(volume):
    if "configMap" in volume:
        return {key: text.encode() for key, text in api(f"{CORE}/configmaps/{volume['configMap']['name']}")["data"].items()}
    keys = secret(volume["secret"]["secretName"])
    return {item["path"]: keys[item["key"]] for item in volume["secret"].get("items", [])} or keys


def expand(text, variables):
    return re.sub(r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), text)


def selects(selector, resource):
    return selector.get("matchLabels", {}).items() <= resource["metadata"]["labels"].items()


class KeyVolume:
    """A Secret or ConfigMap in the kubelet's layout: each key is a link into ..data, which is replaced atomically."""

    def __init__(self, volume, group):
        self.directory = Path(tempfile.mkdtemp(dir=PLAYGROUND))
        self.directory.chmod(0o755)
        self._volume, self._group, self._keys = volume, group, {}
        self._mode = (volume.get("secret") or volume["configMap"])["defaultMode"]
        self.update()

    def update(self):
        keys = files_of(self._volume)
        if keys == self._keys:
            return
        version = Path(tempfile.mkdtemp(prefix="..", dir=self.directory))
        version.chmod(0o755)
        for key, value in keys.items():
            (version / key).write_bytes(value)
            (version / key).chmod(self._mode)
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
        self._address, self._path, self._settings = (address, port), request["path"], settings
        self._due = self._failures = 0
        self.passing = passing

    def update(self):
        if time.monotonic() < self._due:
            return
        self._due = time.monotonic() + self._settings["periodSeconds"]
        if self._succeeds():
            self.passing, self._failures = True, 0
        else:
            self._failures += 1
            self.passing = self.passing and not self.has_failed()

    def _succeeds(self):
        try:
            with closing(http.client.HTTPConnection(*self._address, self._settings["timeoutSeconds"], (KUBELET_ADDRESS, 0))) as connection:
                connection.request("GET", self._path)
                return connection.getresponse().status == 200
        except OSError:
            return False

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
        self._key_volumes = []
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
        if "secret" in volume or "configMap" in volume:
            self._key_volumes.append(KeyVolume(volume, self._group))
            return self._key_volumes[-1].directory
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
            reference = source["secretKeyRef"]
            keys = secret(reference["name"])
            return (keys.get(reference["key"], b"") if reference.get("optional") else keys[reference["key"]]).decode()
        return expand(variable["value"], earlier)

    def _supervise(self):
        # A container without a readiness probe is ready once it has started.
        probes = {"readinessProbe": self._spec["startupProbe"]} | self._spec
        startup, liveness, readiness = (
            Probe(probes[f"{kind}Probe"], self._spec, self.address, passing=kind == "liveness")
            for kind in ("startup", "liveness", "readiness")
        )
        self._report(False)
        while not ("deletionTimestamp" in self.latest["metadata"] or self._container.has_exited()):
            started, ready = startup.passing, readiness.passing
            for part in self._key_volumes + ([liveness, readiness] if started else [startup]):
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
                yield endpoint["addresses"][0], service
                if "hostname" in endpoint:
                    yield endpoint["addresses"][0], f"{endpoint['hostname']}.{service}"


def addresses_of(source, pods):
    if "namespaceSelector" in source:
        return [address for address, namespace in OTHER_NAMESPACES.items() if selects(source["namespaceSelector"], namespace)]
    return [pod.address for pod in pods if selects(source["podSelector"], pod.latest)]


def enforce_policies(pods):
    """Filters the new connections to each pod as the network policies demand."""
    policies = [item["spec"] for item in api(f"/apis/networking.k8s.io/v1/namespaces/{NAMESPACE}/networkpolicies")["items"]]
    for pod in pods:
        selecting = [policy for policy in policies if selects(policy["podSelector"], pod.latest)]
        rules = ["iif lo accept", "tcp flags & (syn | ack) != syn accept", "meta l4proto != tcp accept", f"ip saddr {KUBELET_ADDRESS} accept"]
        for rule in (rule for policy in selecting for rule in policy["ingress"]):
            ports = ", ".join(str(port["port"]) for port in rule["ports"])
            sources = [address for source in rule["from"] for address in addresses_of(source, pods)] if "from" in rule else ["0.0.0.0/0"]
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
for own_address in (KUBELET_ADDRESS, *OTHER_NAMESPACES):
    run("ip", "address", "add", f"{own_address}/24", "dev", NETWORK.bridge)
main()
