# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A fork server: one process loads a program, and forks a child for each request.

A new interpreter needs about 0.1 s to load the simulator, and a fork needs 2 ms. The fork server of
`multiprocessing` does not fit, as it cannot have an environment of its own, such as another
allocator, and imports the user's script.

The server's standard input is a Unix socket. For each child, the client sends file descriptors
through it: a socket for the request and the exit code, the child's log, and any that the child is
to inherit.
"""

from __future__ import annotations

import contextlib
import ctypes  # noqa: F401 (once for all children, whose `end_with_parent` needs it)
import gc
import os
import select
import signal
import socket
import threading
from typing import TYPE_CHECKING, Callable, Hashable, Iterator, Mapping, Sequence

from .._base.interrupts import end_with_parent

if TYPE_CHECKING:
    import subprocess

MOST_FILES = 8  # descriptors per request


class Server:
    """The client's end of a fork server. The server and its children end when the client does."""

    def __init__(
        self, command: Sequence[str], environment: Mapping[str, str], directory: str, log: int
    ):
        """@param command a program that calls `serve`

        @param log gets what it prints before its first child
        """
        import subprocess  # the server does not need it

        self._socket, theirs = socket.socketpair()
        with theirs:
            self.process = subprocess.Popen(
                command,
                env=environment,
                cwd=directory,
                stdin=theirs.fileno(),
                stdout=log,
                stderr=log,
            )

    def fork(self, request: bytes, log: int, inherited: Sequence[int] = ()) -> Child:
        """Starts a child. @param log becomes its standard output and standard error"""
        ours, theirs = socket.socketpair()
        with contextlib.suppress(ConnectionError):  # the exit code says why
            with theirs:
                socket.send_fds(self._socket, [b"\0"], [theirs.fileno(), log, *inherited])
            ours.sendall(request)
            ours.shutdown(socket.SHUT_WR)
        return Child(ours, self.process)

    def close(self) -> None:
        """Ends the server and waits, so that its children count in this process's CPU time."""
        with self._socket:
            self._socket.shutdown(socket.SHUT_WR)
        self.process.wait()


class Child:
    """A process that a server has forked."""

    def __init__(self, answer: socket.socket, server: subprocess.Popen[bytes]):
        self._answer = answer
        self._server = server

    def wait(self) -> int:
        """Waits for its end.

        @return its return code as `subprocess` has it, or the server's if that ended first
        """
        with self._answer, contextlib.suppress(ConnectionError):
            if code := self._answer.recv(16):
                return int(code)
        return self._server.wait() or 1


class Servers:
    """The servers of this process, one for each command, environment and directory."""

    def __init__(self) -> None:
        self._reset()
        os.register_at_fork(after_in_child=self._reset)

    def _reset(self) -> None:
        self._lock = threading.Lock()
        self._users = 0
        self._servers: dict[Hashable, Server] = {}
        # Of this process, when the first `kept` began. Other threads may change `os.environ`, as
        # importing NumPy does.
        self.environment: dict[str, str] = {}

    @contextlib.contextmanager
    def kept(self) -> Iterator[None]:
        """Keeps the servers and `environment` until the last such block of any thread has ended."""
        with self._lock:
            if not self._users:
                self.environment = dict(os.environ)
            self._users += 1
        try:
            yield
        finally:
            with self._lock:
                self._users -= 1
                while self._servers and not self._users:
                    self._servers.popitem()[1].close()

    def get(
        self, command: Sequence[str], environment: Mapping[str, str], directory: str, log: int
    ) -> Server:
        """Return the server for these arguments of `Server`. Call this only within `kept`.

        A server is started if there is none, or if it has ended.
        """
        key = (tuple(command), frozenset(environment.items()), directory)
        with self._lock:
            if key in self._servers and self._servers[key].process.poll() is not None:
                self._servers.pop(key).close()
            if key not in self._servers:
                self._servers[key] = Server(command, environment, directory, log)
            return self._servers[key]


SERVERS = Servers()


def serve(prepare: Callable[[bytes], None]) -> tuple[bytes, list[int]]:
    """Forks a child for each request, and ends this process when the client has ended.

    @param prepare called with the first request, to load what the children share
    @return in each child: its request, and the descriptors that it inherits
    """
    client = socket.socket(fileno=os.dup(0))
    server = os.getpid()
    _redirect(os.open(os.devnull, os.O_RDONLY), 0)
    signals, wakeup = socket.socketpair()
    wakeup.setblocking(False)
    signal.set_wakeup_fd(wakeup.fileno(), warn_on_full_buffer=False)
    signal.signal(signal.SIGCHLD, lambda *_: None)
    answers: dict[int, socket.socket] = {}  # by process id
    is_prepared = False
    while True:
        if signals in select.select([signals, client], [], [])[0]:
            signals.recv(1024)
            _tell_ended(answers)
            continue
        if not (files := socket.recv_fds(client, 1, MOST_FILES)[1]):
            os._exit(0)
        answer = socket.socket(fileno=files[0])
        log = files[1]
        inherited = files[2:]
        _redirect(log, 1, 2)
        with answer.makefile("rb") as stream:
            request = stream.read()
        if not is_prepared:
            prepare(request)
            gc.freeze()  # a child's garbage collector would copy every page that it visits
            is_prepared = True
        if not (child := os.fork()):
            break
        answers[child] = answer
        _redirect(os.open(os.devnull, os.O_WRONLY), 1, 2)
        for file in inherited:
            os.close(file)
    end_with_parent()
    if os.getppid() != server:  # it ended before it could be watched
        os._exit(1)
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    for other in (client, signals, wakeup, answer, *answers.values()):
        other.close()
    return request, inherited


def _tell_ended(answers: dict[int, socket.socket]) -> None:
    """Sends the return code of each child that has ended."""
    while answers:
        child, status = os.waitpid(-1, os.WNOHANG)
        if not child:
            return
        with answers.pop(child) as answer, contextlib.suppress(ConnectionError):
            answer.sendall(b"%d" % os.waitstatus_to_exitcode(status))


def _redirect(file: int, *streams: int) -> None:
    """Moves a file descriptor to standard streams."""
    for stream in streams:
        os.dup2(file, stream)
    os.close(file)
