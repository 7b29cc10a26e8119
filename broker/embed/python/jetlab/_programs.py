"""Trips and watches of the programs that connect to a cluster. `jetlab.cluster` makes and exports them."""

import json
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass, fields
from typing import Any, Literal

from ._errors import ClusterError, error_of

_PAUSE_SECONDS = 0.1


@dataclass(frozen=True)
class Message:
    """A message that a trip has hit, or that shows a mistake."""

    subject: str
    size: int
    id: str | None
    stream: str | None
    sequence: int | None
    consumer: str | None


@dataclass(frozen=True)
class Mistake:
    """One kind of mistake, with the first message that shows it."""

    kind: str
    harm: str
    count: int
    message: Message | None
    did: str


@dataclass(frozen=True)
class Verdict:
    """What became of the messages of a program. If `unknown` has any sentence, the figures are lower bounds."""

    published: int
    stored: int
    taken: int
    taken_again: int
    lost: int
    stored_twice: int
    handled_twice: int
    out_of_order: int
    open: int
    mistakes: list[Mistake]
    unknown: list[str]


@dataclass(frozen=True)
class Answer:
    """What a handler answered to one delivery. `delay_ms` is the delay that a nak asks for."""

    stream: str
    consumer: str
    sequence: int
    subject: str
    delivery: int
    answer: Literal["ack", "nak", "term"] | None
    delay_ms: float | None


class Trip:
    """A fault that waits for its messages."""

    def __init__(self, ask: Callable[..., Any], fault_id: str) -> None:
        self._ask = ask
        self._id = fault_id

    def hit(self, timeout: float = 30) -> Message:
        """Waits until the trip has hit its messages, and returns the first."""
        give_up = time.monotonic() + timeout
        while True:
            for fault in self._ask("fault", "list", "--all"):
                if fault["id"] == self._id and fault["proof"]["state"] == "proved":
                    return _read(Message, fault["facts"])
                if fault["id"] == self._id and fault["proof"]["state"] != "pending":
                    raise ClusterError("fault-not-proved", fault["proof"]["evidence"])
            if time.monotonic() > give_up:
                raise ClusterError("not-ready-in-time", f"No message for this fault came within {timeout} s.")
            time.sleep(_PAUSE_SECONDS)


class Client:
    """Sets faults that hit the next `count` messages of one program, on `subject` or of `consumer` if given."""

    def __init__(self, ask: Callable[..., Any], name: str) -> None:
        self._ask = ask
        self._name = name

    def lose_next_publish(self, *, count: int = 1, subject: str | None = None) -> Trip:
        """The publish never reaches the server."""
        return self._set("lose-publish", count=count, subject=subject)

    def lose_next_ack(self, *, count: int = 1, subject: str | None = None) -> Trip:
        """The stream stores the publish, and its ack never reaches the program."""
        return self._set("lose-ack", count=count, subject=subject)

    def delay_next_ack(self, seconds: float = 6, *, count: int = 1, subject: str | None = None) -> Trip:
        """The ack of a stored publish comes late."""
        return self._set("delay-ack", delay=millis(seconds), count=count, subject=subject)

    def lose_next_delivery(self, *, count: int = 1, subject: str | None = None, consumer: str | None = None) -> Trip:
        """A message of a consumer never reaches the program."""
        return self._set("lose-delivery", count=count, subject=subject, consumer=consumer)

    def lose_next_delivery_ack(
        self, *, count: int = 1, subject: str | None = None, consumer: str | None = None
    ) -> Trip:
        """The program's ack never reaches the server, which redelivers the message after `ack_wait`."""
        return self._set("lose-delivery-ack", count=count, subject=subject, consumer=consumer)

    def slow_next_delivery(
        self, seconds: float = 1, *, count: int = 1, subject: str | None = None, consumer: str | None = None
    ) -> Trip:
        """A delivery, and all that follows it on the connection, comes late."""
        return self._set("slow-delivery", delay=millis(seconds), count=count, subject=subject, consumer=consumer)

    def cut_before_next_ack(self, *, count: int = 1, subject: str | None = None, consumer: str | None = None) -> Trip:
        """Resets the connection in place of the next ack: a stream's, or the program's."""
        return self._set("cut", count=count, subject=subject, consumer=consumer)

    def refuse_next_publish(
        self,
        how: Literal["no-responders", "stream-full", "permission", "max-payload"] = "no-responders",
        *,
        count: int = 1,
        subject: str | None = None,
    ) -> Trip:
        """The publish is not stored, and the program gets the refusal that a server would send."""
        return self._set("refuse", how=how, count=count, subject=subject)

    def _set(self, kind: str, **options: object) -> Trip:
        flags = [f"--{name}={value}" for name, value in options.items() if value is not None]
        fault = self._ask("fault", "add", "--no-wait", "--bound=10m", *flags, "--", f"program.{kind}", self._name)
        return Trip(self._ask, fault["id"])


class Watch:
    """Observes the messages of one program. It ends with `stop`, with `with`, or with its cluster."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self._process = process
        assert process.stdout is not None
        if not process.stdout.readline():
            raise error_of(process.communicate()[1])

    def verdict(self) -> Verdict:
        """Judges the messages since the watch began. Waits while a message can still be retried or redelivered.

        Raises `streams-unread` if a stream of the program stays unreadable.
        """
        verdict = self._ask("verdict")
        mistakes = [
            _read(Mistake, {**mistake, "message": mistake["message"] and _read(Message, mistake["message"])})
            for mistake in verdict["mistakes"]
        ]
        return _read(Verdict, {**verdict, "mistakes": mistakes})

    def answers(self) -> list[Answer]:
        """What the program has answered so far to each delivery that reached it, oldest first."""
        return [_read(Answer, answer) for answer in self._ask("answers")]

    def stop(self) -> None:
        """Ends the watch."""
        if self._process.stdin is not None and not self._process.stdin.closed:
            # A signal, because forks of this process would keep the input open.
            self._process.terminate()
            self._process.communicate()

    def __enter__(self) -> Watch:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def _ask(self, question: str) -> Any:
        process = self._process
        assert process.stdin is not None and process.stdout is not None
        line = b""
        if process.poll() is None:
            process.stdin.write(f"{question}\n".encode())
            process.stdin.flush()
            line = process.stdout.readline()
        if not line:
            raise ClusterError("cluster-closed", "This watch or its cluster has ended.")
        reply = json.loads(line)
        if question not in reply:
            raise error_of(line)
        return reply[question]


def millis(seconds: float) -> str:
    return f"{round(seconds * 1000)}ms"


def _read[T](kind: type[T], values: dict[str, Any]) -> T:
    """Makes a data class from JSON, in which `stored_twice` is called `storedTwice`."""
    by_name = {name.lower(): value for name, value in values.items()}
    return kind(*(by_name[field.name.replace("_", "")] for field in fields(kind)))  # type: ignore[arg-type]
