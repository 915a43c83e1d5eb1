#!/usr/bin/env python3
"""An echo node that first uses the facilities of Linux x86-64 that its arguments name.

The checks are about Linux's own behaviour: they also pass without the tracer, if TOLERANCE in the
environment allows for a late wake-up (in seconds). facilities_test.sh runs this node.
"""
import contextlib
import ctypes
import errno
import fcntl
import json
import mmap
import os
import select
import signal
import socket
import struct
import sys
import threading
import time

libc = ctypes.CDLL(None, use_errno=True)
tolerance = float(os.environ.get("TOLERANCE", "0.002"))
ABSOLUTE, CANCEL_ON_SET = 1, 2
SYS_FUTEX, SYS_SEMTIMEDOP, SYS_IO_URING_SETUP = 202, 220, 425


def checked(result):
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def system_call(*arguments):
    return checked(libc.syscall(*(ctypes.c_long(a) if isinstance(a, int) else a for a in arguments)))


@contextlib.contextmanager
def takes(seconds):
    start = time.monotonic()
    yield
    assert abs(time.monotonic() - start - seconds) < tolerance, time.monotonic() - start


@contextlib.contextmanager
def fails_with(code):
    try:
        yield
    except OSError as error:
        assert error.errno == code, error
    else:
        raise AssertionError(f"expected {errno.errorcode[code]}")


def later(seconds, action):
    timer = threading.Timer(seconds, action)
    timer.daemon = True
    timer.start()


def timespec(seconds):
    return struct.pack("qq", *divmod(round(seconds * 1e9), 10**9))


def assert_setting(buffer, value, interval):
    whole, fraction, value_whole, value_fraction = struct.unpack("qqqq", buffer.raw)
    assert abs(whole + fraction / 1e9 - interval) < 1e-6
    assert abs(value_whole + value_fraction / 1e9 - value) < tolerance


def arm(timer, value, interval=0, flags=0, old=None):
    checked(libc.timerfd_settime(timer, flags, timespec(interval) + timespec(value), old))
    return timer


def new_timer(clock=time.CLOCK_MONOTONIC, flags=0):
    return checked(libc.timerfd_create(clock, flags))


def expirations(timer):
    return struct.unpack("q", os.read(timer, 8))[0]


def timerfd():
    timer, setting = new_timer(), ctypes.create_string_buffer(32)
    with takes(0.1):
        assert expirations(arm(timer, 0.1)) == 1
    arm(timer, 0.1, 0.2)
    time.sleep(0.6)
    checked(libc.timerfd_gettime(timer, setting))
    assert_setting(setting, 0.1, 0.2)
    with takes(0.1):
        assert [expirations(timer), expirations(timer)] == [3, 1]
    arm(timer, 0, old=setting)
    assert_setting(setting, 0.2, 0.2)
    for clock in time.CLOCK_MONOTONIC, time.CLOCK_REALTIME:
        with takes(0.1):
            expirations(arm(new_timer(clock), time.clock_gettime(clock) + 0.1, flags=ABSOLUTE))
            expirations(arm(new_timer(clock), 1e-9, flags=ABSOLUTE))
    with fails_with(errno.EAGAIN):
        expirations(arm(new_timer(flags=os.O_NONBLOCK), 1))
    with fails_with(errno.EINVAL):
        os.read(timer, 7)
    with fails_with(errno.EINVAL):
        arm(timer, -1)
    with fails_with(errno.EINVAL):
        arm(0, 1)


def timerfd_readiness():
    timer, poll, epoll = new_timer(), select.poll(), select.epoll()
    poll.register(timer, select.POLLIN)
    epoll.register(timer, select.EPOLLIN | select.EPOLLET)
    for wait in poll.poll, epoll.poll, lambda: select.select([timer], [], [])[0]:
        with takes(0.1):  # arming a timer discards its unread expirations
            arm(timer, 0.1)
            assert wait()
    with takes(0.3):
        later(0.1, lambda: arm(timer, 0.1, 0.1))
        arm(timer, 0)
        for _ in range(2):
            assert epoll.poll() and expirations(timer) == 1


def timerfd_sharing():
    original = new_timer()
    timer = os.dup(original)
    os.close(arm(original, 0.1))
    with takes(0.2):
        assert expirations(timer) == 1
        if os.fork() == 0:
            arm(timer, 0.1)
            os._exit(0)
        assert expirations(timer) == 1
    os.wait()
    for _ in range(1100):  # more than the test lets the tracer keep open
        os.close(arm(new_timer(), 100, 1))


def timerfd_skew():
    def watch():
        timer = new_timer(time.CLOCK_REALTIME)
        while True:
            due = time.time() + 1
            try:
                expirations(arm(timer, due, flags=ABSOLUTE | CANCEL_ON_SET))
            except OSError as error:
                print(errno.errorcode[error.errno], file=sys.stderr, flush=True)
            due, start = time.time() + 1, time.monotonic()
            expirations(arm(timer, due, flags=ABSOLUTE))
            if time.time() < due - 1e-6:
                os._exit(1)
            if abs(time.monotonic() - start - 1) > tolerance:
                print("followed a jump", file=sys.stderr, flush=True)

    later(0, watch)


def alarm():
    ticks = []
    signal.signal(signal.SIGALRM, lambda *_: ticks.append(1))
    assert [signal.alarm(7), signal.alarm(1)] == [0, 7]
    with takes(1):
        signal.pause()
    signal.setitimer(signal.ITIMER_REAL, 0.1, 0.1)
    left = ctypes.create_string_buffer(timespec(0.35))
    with takes(0.35):
        while libc.nanosleep(left, left) != 0:
            assert ctypes.get_errno() == errno.EINTR
    assert len(ticks) == 4
    assert abs(signal.getitimer(signal.ITIMER_REAL)[0] - 0.05) < tolerance
    signal.signal(signal.SIGALRM, signal.SIG_IGN)
    with takes(0.2):
        checked(libc.nanosleep(timespec(0.2), None))
    signal.alarm(0)


def interrupted_read():
    signal.signal(signal.SIGALRM, lambda *_: None)
    reader, writer = os.pipe()
    byte = ctypes.create_string_buffer(1)
    later(0.3, lambda: os.write(writer, b"x"))
    signal.setitimer(signal.ITIMER_REAL, 0.1, 0.1)
    with takes(0.1), fails_with(errno.EINTR):
        checked(libc.read(reader, byte, 1))
    signal.siginterrupt(signal.SIGALRM, False)  # SA_RESTART
    with takes(0.2):
        checked(libc.read(reader, byte, 1))
    signal.alarm(0)


def posix_timer():
    def start(how, value, interval=0, function=None):
        timer = ctypes.c_void_p()
        address = ctypes.cast(function, ctypes.c_void_p).value or 0
        event = struct.pack("qiiQ40x", 42, signal.SIGUSR1, how, address)
        checked(libc.timer_create(time.CLOCK_MONOTONIC, event, ctypes.byref(timer)))
        checked(libc.timer_settime(timer, 0, timespec(interval) + timespec(value), None))
        return timer

    by_signal, by_thread = 0, 2
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    timer, setting = start(by_signal, 0.1, 0.1), ctypes.create_string_buffer(32)
    with takes(0.1):
        signal.sigwaitinfo([signal.SIGUSR1])
    time.sleep(0.35)
    signal.sigwaitinfo([signal.SIGUSR1])
    assert libc.timer_getoverrun(timer) == 2
    checked(libc.timer_gettime(timer, setting))
    assert_setting(setting, 0.05, 0.1)
    signals = checked(libc.signalfd(-1, struct.pack("Q120x", 1 << signal.SIGUSR1 - 1), 0))
    with takes(0.05):
        assert struct.unpack_from("i", os.read(signals, 128), 44) == (42,)
    checked(libc.timer_delete(timer))
    assert signal.sigtimedwait([signal.SIGUSR1], 0.2) is None
    reader, writer = os.pipe()
    callback = ctypes.CFUNCTYPE(None, ctypes.c_long)(lambda value: os.write(writer, bytes([value])))
    with takes(0.1):
        start(by_thread, 0.1, function=callback)
        assert os.read(reader, 1) == bytes([42])
    time.sleep(0.01)  # the callback returns before it is freed


def child_signals():
    signal.signal(signal.SIGCHLD, lambda *_: None)

    def start(seconds):
        child = os.fork()
        if child == 0:
            time.sleep(seconds)
            os._exit(0)
        return child

    with takes(0.1), fails_with(errno.EINTR):
        start(0.1)
        checked(libc.nanosleep(timespec(1), None))
    os.wait()
    with takes(0.1):  # the result of a wait takes precedence over the signal
        assert start(0.1) == libc.wait(None)
    for number in signal.SIGTERM, signal.SIGKILL:
        with takes(0.1):
            child = start(5)
            time.sleep(0.1)
            os.kill(child, number)
            assert os.wait() == (child, number)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)


def futexes():
    wait, wake, wake_op, unlock_pi = 0, 1, 5, 7
    first, second = ctypes.c_int(0), ctypes.c_int(0)
    add_3_if_it_was_0 = 1 << 28 | 3 << 12
    later(0.1, lambda: system_call(
        SYS_FUTEX, ctypes.byref(first), wake_op, 1, 1, ctypes.byref(second), add_3_if_it_was_0))
    with takes(0.1):
        system_call(SYS_FUTEX, ctypes.byref(second), wait, 0, timespec(1))
    assert second.value == 3
    with fails_with(errno.EPERM):
        system_call(SYS_FUTEX, ctypes.byref(first), unlock_pi, 0, 0)

    file = checked(libc.memfd_create(b"futex", 0))  # some builds of Python lack os.memfd_create
    os.ftruncate(file, 4)
    here, there = (ctypes.c_int.from_buffer(mmap.mmap(file, 4)) for _ in range(2))
    with takes(0.1):
        if os.fork() == 0:
            time.sleep(0.1)
            there.value = 1
            system_call(SYS_FUTEX, ctypes.byref(there), wake, 1)
            os._exit(0)
        system_call(SYS_FUTEX, ctypes.byref(here), wait, 0, timespec(1))
    os.wait()


def full_socket():
    near, far = socket.socketpair()
    near.setblocking(False)
    with fails_with(errno.EAGAIN):
        while True:
            near.send(bytes(4096))
    later(0.1, lambda: (far.recv(1 << 24), time.sleep(2)))
    with takes(0.1):
        assert select.select([], [near], [], 1)[1]


def log_burst():
    """Writes more than a pipe holds, with short and long writes in turn, without waiting."""
    for index in range(3000):
        os.write(2, b"%d%s\n" % (index, b" " * (5000 if index % 1000 == 999 else 100)))


def nonblocking_log():
    os.set_blocking(2, False)


def writable_log():
    for _ in range(300):
        with takes(0):
            os.write(2, b" " * 4095 + b"\n")
            assert select.select([], [2], [], 1)[1]


def redirected_output():
    reader, writer = os.pipe()
    original = os.dup(1)
    os.dup2(writer, 1)
    later(0.1, lambda: (os.write(1, b"x"), time.sleep(2)))
    with takes(0.1):
        assert os.read(reader, 1) == b"x"
    os.dup2(original, 1)


def idle_server():
    later(0, socket.create_server(("127.0.0.1", 0)).accept)
    with takes(0.1):
        time.sleep(0.1)


def other_clocks():
    status = ctypes.create_string_buffer(128)
    checked(libc.sysinfo(status))
    assert abs(struct.unpack_from("q", status)[0] - time.clock_gettime(time.CLOCK_BOOTTIME)) <= 1
    assert abs(time.clock_gettime(time.CLOCK_TAI) - time.time()) < 60


def probes():
    with contextlib.suppress(OSError):
        os.close(system_call(SYS_IO_URING_SETUP, 1, ctypes.create_string_buffer(120)))
    with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as client:
        client.connect("absent")
    with socket.socket(type=socket.SOCK_DGRAM) as server, socket.socket(type=socket.SOCK_DGRAM) as client:
        server.bind(("127.0.0.1", 0))
        client.connect(server.getsockname())
    signal.setitimer(signal.ITIMER_PROF, 100)


# Virtual time does not model what the following functions do.


def tcp():
    with socket.create_server(("127.0.0.1", 0)) as server:
        socket.create_connection(server.getsockname()).close()


def udp():
    with socket.socket(type=socket.SOCK_DGRAM) as server:
        server.bind(("127.0.0.1", 0))
        server.sendto(b"x", server.getsockname())


def unix_socket():
    with socket.socket(socket.AF_UNIX) as server, socket.socket(socket.AF_UNIX) as client:
        server.bind("")
        server.listen()
        client.connect(server.getsockname())


def socket_timeout():
    near, far = socket.socketpair()
    with far, fails_with(errno.EAGAIN):
        near.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("qq", 0, 1000))
        near.recv(1)


def semaphore():
    with contextlib.suppress(OSError):
        system_call(SYS_SEMTIMEDOP, -1, 0, 0, 0)


def inotify():
    libc.inotify_add_watch(libc.inotify_init(), b".", 2)


def priority_lock():
    lock_pi = 6
    system_call(SYS_FUTEX, ctypes.byref(ctypes.c_int(0)), lock_pi, 0, 0)


def file_lock():
    with open("lock", "wb") as first, open("lock", "wb") as second:
        fcntl.flock(first, fcntl.LOCK_EX)
        later(0.1, first.close)
        fcntl.flock(second, fcntl.LOCK_EX)


def sendfile():
    with open(__file__, "rb") as file:
        if libc.sendfile(2, file.fileno(), None, 2) < 0:
            os._exit(1)


def exec_in_thread():
    later(0, lambda: os.execv(sys.executable, [sys.executable, __file__]))
    time.sleep(5)


def zombies():
    for _ in range(2100):
        if os.fork() == 0:
            os._exit(0)


def crash():
    """A failure long after a refused call is the program's own."""
    for _ in range(50):
        os.getpid()
    os._exit(3)


for name in sys.argv[1:]:
    globals()[name]()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    response = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        response["echo"] = body["echo"]
    print(time.time(), file=sys.stderr, flush=True)
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": response}), flush=True)
