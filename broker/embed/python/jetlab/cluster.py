"""Three real NATS servers with JetStream for your tests, and ways to break them.

    with start_cluster() as cluster:
        ...  # connect to cluster.urls
        cluster.kill(cluster.leader_of("ORDERS"))

It runs the command line of Jetlab: the one in the variable JETLAB, else `jetlab` in PATH, else that of your npm project.
"""

import json
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Sequence
from typing import Any, Literal

from ._errors import ClusterError, error_of
from ._programs import Answer, Client, Message, Mistake, Trip, Verdict, Watch, millis

__all__ = ["Answer", "Client", "Cluster", "ClusterError", "Message", "Mistake", "Trip", "Verdict", "Watch", "start_cluster"]

_NODES = ("n1", "n2", "n3")
# After a crash an election takes up to 9 s.
_ELECTION_SECONDS = 20
# A stream that was created a moment ago is not on every monitor port yet.
_NEW_STREAM_SECONDS = 3
_READY_SECONDS = 60
_END_SECONDS = 15
_PAUSE_SECONDS = 0.1


def start_cluster(*, elections: Literal["server", "quick"] = "server") -> Cluster:
    """Starts three servers with ports and a folder of their own. They end with this process, even if it is killed.

    With `elections="quick"` a lost leader has a successor at once, not after 4 to 9 s as in production.
    """
    if elections not in ("server", "quick"):
        raise ValueError(f'elections is "server" or "quick", not {elections!r}')
    jetlab = _find_jetlab()
    command = [*jetlab, "--json", "up", "--temporary", *(["--quick-elections"] if elections == "quick" else [])]
    # A file, because a pipe that nobody reads would stop the lab when it is full.
    with tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors)
        assert process.stdout is not None
        line = process.stdout.readline()
        try:
            return Cluster(jetlab, process, json.loads(line)["ready"])
        except (ValueError, KeyError):
            process.communicate()
            errors.seek(0)
            raise error_of(line + errors.read()) from None


class Cluster:
    """A cluster of real servers. A call that breaks something returns when Jetlab has proved the effect."""

    def __init__(self, jetlab: list[str], process: subprocess.Popen[bytes], ready: dict[str, Any]) -> None:
        self._jetlab = jetlab
        self._process = process
        # Nodes that are alone behind a partition. Such a node calls itself the leader for some seconds more.
        self._cut_off: set[str] = set()
        self._watches: list[Watch] = []
        self.urls: list[str] = ready["urls"]
        """Where clients connect to n1, n2 and n3. No user or password is needed."""
        self.workspace: str = ready["workspace"]
        """For every other command: `jetlab --workspace WORKSPACE logs`."""

    def leader_of(self, stream: str) -> str:
        """The node that leads the stream. Waits up to 20 s for the end of an election."""
        begun = time.monotonic()
        while True:
            groups = {group["id"]: group for group in self._ask("groups")}
            group, waited = groups.get(f"stream/{stream}"), time.monotonic() - begun
            if group is not None and group["leader"] not in (None, *self._cut_off) and group["quorum"]["held"]:
                return str(group["leader"])
            if group is None and waited > _NEW_STREAM_SECONDS:
                raise ClusterError("stream-not-found", f"There is no stream {stream} on the running nodes.")
            if waited > _ELECTION_SECONDS:
                raise ClusterError("not-ready-in-time", f"{stream} has no leader with a majority. Call `heal`.")
            time.sleep(_PAUSE_SECONDS)

    def kill(self, node: str) -> None:
        """Ends the server at once (SIGKILL), like a crash."""
        self._break("node.kill", node)

    def start(self, node: str) -> None:
        """Starts a server that was killed. Returns when it is ready."""
        self._ask("start", "--", node)
        self._wait_until_ready(node)

    def isolate(self, node: str) -> None:
        """Cuts a node off from the other nodes until `heal`, for at most 10 minutes. Clients still reach it."""
        self._break("link.cut", f"around:{node}")
        self._cut_off.add(node)

    def split(self, *groups: Sequence[str]) -> None:
        """Nodes of different groups cannot reach each other until `heal`, for at most 10 minutes.

        Nodes that you do not name form one more group: `cluster.split(["n1"], ["n2", "n3"])`.
        """
        named = [[group] if isinstance(group, str) else list(group) for group in groups]
        self._break("split", *(",".join(group) for group in named))
        rest = [node for node in _NODES if not any(node in group for group in named)]
        self._cut_off.update(group[0] for group in (*named, rest) if len(group) == 1)

    def heal(self) -> None:
        """Ends every fault and starts every node that is down. Returns when all nodes are ready."""
        self._ask("fault", "clear", "--all")
        self._cut_off.clear()
        for node in self._ask("status")["nodes"]:
            if node["state"]["at"] in ("stopped", "crashed"):
                self._ask("start", node["name"])
        self._wait_until_ready(None)

    def client(self, name: str) -> Client:
        """The trips for the program whose connections have this name. It must have connected."""
        return Client(self._ask, name)

    def watch(self, name: str, *, patience: float = 8) -> Watch:
        """Begins to observe the program with this name, which may take `patience` seconds to send a message again."""
        words, env = self._command("judge", f"--patience={millis(patience)}", "--", name)
        pipe = subprocess.PIPE
        self._watches.append(Watch(subprocess.Popen(words, stdin=pipe, stdout=pipe, stderr=pipe, env=env)))
        return self._watches[-1]

    def close(self) -> None:
        """Ends the servers and deletes their data. `with` does it for you."""
        for watch in self._watches:
            watch.stop()
        if self._process.stdin is None or self._process.stdin.closed:
            return
        try:
            # The lab ends when its input closes.
            self._process.communicate(timeout=_END_SECONDS)
        except subprocess.TimeoutExpired:
            # Forks of this process keep the pipe open.
            self._process.terminate()
            self._process.communicate()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _break(self, *fault: str) -> None:
        injection = self._ask("fault", "add", "--bound", "10m", "--", *fault)
        if injection["proof"]["state"] != "proved":
            self._run("fault", "clear", injection["id"])
            told = f'Jetlab could not prove "{injection["title"]}". {injection["proof"]["evidence"]}'
            raise ClusterError("fault-not-proved", f"{told} Call `heal` and try again.")

    def _wait_until_ready(self, node: str | None) -> None:
        """For one node, or for the whole cluster."""
        give_up = time.monotonic() + _READY_SECONDS
        while True:
            lab = self._ask("status")
            states = {one["name"]: one["state"]["at"] for one in lab["nodes"]}
            if (lab["phase"] if node is None else states.get(node)) == "ready":
                return
            if time.monotonic() > give_up:
                raise ClusterError("not-ready-in-time", f"{node or 'The cluster'} is not ready after a minute: {states}")
            time.sleep(_PAUSE_SECONDS)

    def _ask(self, *command: str) -> Any:
        if self._process.poll() is not None:
            raise ClusterError("cluster-closed", "This cluster has ended. Call `start_cluster` for a new one.")
        ended = self._run(*command)
        try:
            return json.loads(ended.stdout)
        except ValueError:
            raise error_of(ended.stderr) from None

    def _run(self, *command: str) -> subprocess.CompletedProcess[bytes]:
        words, env = self._command(*command)
        return subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, env=env, check=False)

    def _command(self, *command: str) -> tuple[list[str], dict[str, str]]:
        # With this variable, commands would go to other servers.
        env = {name: value for name, value in os.environ.items() if name != "JETLAB_CONTEXT"}
        return [*self._jetlab, "--json", "--workspace", self.workspace, *command], env


def _find_jetlab() -> list[str]:
    named = os.environ.get("JETLAB", "").strip()
    # Without --no-install, npx would download any package of this name.
    choices = [[named], named.split()] if named else [["jetlab"], ["npx", "--no-install", "jetlab"]]
    for name, *arguments in choices:
        program = shutil.which(name)
        if program is not None:
            return [program, *arguments]
    missing = f"There is no program {named}, which JETLAB names." if named else "There is no `jetlab` in PATH."
    raise ClusterError("jetlab-not-found", f"{missing} Install Jetlab, or set JETLAB to its command.")
