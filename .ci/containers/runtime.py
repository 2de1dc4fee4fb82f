"""Runs containers of the built image in Linux namespaces, for .ci/deployment.

The variable PLAYGROUND names a directory with the image's files (rootfs) and its configuration (image.json). For each container,
this module writes NAME.log there, the script NAME.exec, which runs a command in the container, and lines in the file events.
"""

import itertools
import json
import os
import shlex
import signal
import subprocess
from pathlib import Path

PLAYGROUND = Path(os.environ["PLAYGROUND"])
ROOT = (PLAYGROUND / "rootfs").resolve()
IMAGE = json.loads((PLAYGROUND / "image.json").read_text())


def run(*command, **options):
    subprocess.run(command, check=True, **options)


def record(*words):
    with open(PLAYGROUND / "events", "a") as events:
        print(*words, file=events)


def write_hosts(file, addresses):
    """Replaces the (address, name) pairs of a hosts file. It writes in place, because the file is mounted."""
    text = "".join(f"{address} {name}\n" for address, name in [("127.0.0.1", "localhost"), *sorted(addresses)])
    file.touch()
    if file.read_text() != text:
        with open(file, "r+") as hosts:
            hosts.write(text)
            hosts.truncate()


class Network:
    """A bridge that never gives out an address twice. The test itself has the first address."""

    def __init__(self, number):
        self.bridge = f"bridge{number}"
        self._addresses = (f"10.{number}.0.{host}" for host in itertools.count(1))
        # A bridge would otherwise take the lowest MAC address of its ports, so replacing one container could cut the test off from all.
        run("ip", "link", "add", self.bridge, "up", "address", f"02:00:00:00:00:{number:02x}", "type", "bridge")
        run("ip", "address", "add", f"{next(self._addresses)}/24", "dev", self.bridge)

    def join(self, namespace):
        address = next(self._addresses)
        run("ip", "link", "add", address, "up", "master", self.bridge, "type", "veth", "peer", self.bridge, "netns", namespace)
        run("ip", "-n", namespace, "address", "add", f"{address}/24", "dev", self.bridge)
        run("ip", "-n", namespace, "link", "set", self.bridge, "up")
        return address


class Container:
    """A container with a read-only root, no capabilities, and a network namespace that has the container's name."""

    def __init__(self, name, networks, hosts, user=IMAGE["User"]):
        self.name = name
        self.uid, self.gid = map(int, user.split(":"))
        self._mounts = ["--ro-bind", ROOT, "/", "--proc", "/proc", "--dev", "/dev"]
        self.mount(hosts, "/etc/hosts", read_only=True)
        self.mount(PLAYGROUND / "nsswitch.conf", "/etc/nsswitch.conf", read_only=True)
        run("ip", "netns", "add", name)
        run("ip", "-n", name, "link", "set", "lo", "up")
        self.addresses = {network: network.join(name) for network in networks}

    def mount(self, source, target, read_only=False):
        point = ROOT / target.lstrip("/")
        point.parent.mkdir(parents=True, exist_ok=True)
        if Path(source).is_dir():
            point.mkdir(exist_ok=True)
        else:
            point.touch()
        self._mounts += ["--ro-bind" if read_only else "--bind", source, target]

    def start(self, arguments, variables):
        environment = dict(entry.split("=", 1) for entry in IMAGE["Env"]) | variables
        as_user = ["setpriv", f"--reuid={self.uid}", f"--regid={self.gid}", "--clear-groups", "--no-new-privs", "--bounding-set=-all"]
        as_user += ["env", "-i", *(f"{name}={value}" for name, value in environment.items())]
        reader, writer = os.pipe()
        with open(PLAYGROUND / f"{self.name}.log", "a") as log, open(reader) as info:
            sandbox = ["bwrap", *self._mounts, "--chdir", "/", "--unshare-pid", "--as-pid-1", "--info-fd", str(writer)]
            command = ["ip", "netns", "exec", self.name, *sandbox, *as_user, *IMAGE["Entrypoint"], *arguments]
            self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, pass_fds=[writer])
            os.close(writer)
            self._pid = json.load(info)["child-pid"]
        self.exec_script = PLAYGROUND / f"{self.name}.exec"
        self.exec_script.write_text(f'#!/bin/sh\nexec nsenter -t {self._pid} -m -n -p -r -w {shlex.join(as_user)} "$@"\n')
        self.exec_script.chmod(0o755)
        record("started", self.name, *self.addresses.values())

    def has_exited(self):
        return self._process.poll() is not None

    def stop(self, grace_seconds):
        """Stops the process, and returns its exit code. Without a grace period, it is killed."""
        if grace_seconds and not self.has_exited():
            os.kill(self._pid, signal.Signals[IMAGE["StopSignal"]])
        try:
            self._process.wait(grace_seconds)
        except subprocess.TimeoutExpired:
            os.kill(self._pid, signal.SIGKILL)
        record("exited", self.name, self._process.wait())
        return self._process.returncode

    def remove(self):
        for address in self.addresses.values():
            run("ip", "link", "delete", address)
        run("ip", "netns", "delete", self.name)
