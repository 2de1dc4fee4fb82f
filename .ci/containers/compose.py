"""Plays "docker compose up" for the output of "docker compose config --format json", which the argument names.

It records "healthy NAME" when a service's health check first passes, and stops the services on SIGTERM. Volumes stay in the
playground. Only the features that installer/compose uses are implemented.
"""

import json
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from runtime import PLAYGROUND, ROOT, Container, Network, record, run, write_hosts

PROJECT = json.loads(Path(sys.argv[1]).read_text())
SERVICES = PROJECT["services"]
NETWORKS = {name: Network(number) for number, name in enumerate(PROJECT["networks"], start=2)}


def seconds(duration):
    return int(duration.removesuffix("s"))


def create(name, service):
    hosts = PLAYGROUND / f"{name}.hosts"
    hosts.touch()
    container = Container(name, [NETWORKS[network] for network in service["networks"]], hosts)
    for volume in service["volumes"]:
        source = PLAYGROUND / f"volume-{volume['source']}" if volume["type"] == "volume" else Path(volume["source"])
        # A new volume gets the content and the owner of the directory in the image.
        if not source.exists():
            run("cp", "-a", f"{ROOT}{volume['target']}", source)
        container.mount(source, volume["target"], volume.get("read_only", False))
    for target in service["tmpfs"]:
        directory = PLAYGROUND / f"{name}{target.replace('/', '-')}"
        directory.mkdir()
        directory.chmod(0o1777)
        container.mount(directory, target)
    for secret in service["secrets"]:
        container.mount(PROJECT["secrets"][secret["source"]]["file"], secret["target"], read_only=True)
    return container


def names_in(networks):
    for container in CONTAINERS:
        for network, settings in SERVICES[container.name]["networks"].items():
            if network in networks:
                for name in [container.name, *(settings or {}).get("aliases", [])]:
                    yield container.addresses[NETWORKS[network]], name


def start(container):
    service = SERVICES[container.name]
    write_hosts(PLAYGROUND / f"{container.name}.hosts", names_in(service["networks"]))
    container.start(service["command"], service["environment"])
    for port in service["ports"]:
        listener = f"TCP-LISTEN:{port['published']},bind={port['host_ip']},fork,reuseaddr"
        subprocess.Popen(["socat", listener, f"TCP:{container.addresses[NETWORKS['default']]}:{port['target']}"])


def await_health(container):
    check = SERVICES[container.name]["healthcheck"]
    while not container.has_exited():
        time.sleep(seconds(check["interval"]))
        if subprocess.run([container.exec_script, *check["test"][1:]], stderr=subprocess.DEVNULL).returncode == 0:
            return record("healthy", container.name)


def stop(container):
    container.stop(seconds(SERVICES[container.name]["stop_grace_period"]))


CONTAINERS = [create(name, service) for name, service in SERVICES.items()]
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
try:
    for step in (start, await_health):
        for each in CONTAINERS:
            step(each)
    signal.pause()
finally:
    with ThreadPoolExecutor() as threads:
        list(threads.map(stop, CONTAINERS))
