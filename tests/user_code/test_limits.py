"""Time limits on Windows, whose signals are imitated here."""

import signal
import threading
import time
from contextlib import suppress

import pytest

from crdtviz.user_code.limits import Alarm, TooLong, at_most


@pytest.fixture
def windows(monkeypatch):
    """Remove `pthread_kill`, and let `raise_signal` wake the main thread, as it does on Windows."""
    pthread_kill = signal.pthread_kill
    main_thread = threading.main_thread().ident
    monkeypatch.delattr(signal, "pthread_kill")
    monkeypatch.setattr(signal, "raise_signal", lambda number: pthread_kill(main_thread, number))


@pytest.mark.everyday
def test_a_limit_ends_a_sleep_on_windows(windows):
    finished = []
    with pytest.raises(TooLong), at_most(0.1):
        finished.extend(map(time.sleep, [20]))  # in one call, so that a delayed interrupt comes after the result
    assert not finished


def test_a_loop_is_first_interrupted_without_a_real_signal_on_windows(windows, monkeypatch):
    monkeypatch.setattr("crdtviz.user_code.limits.AGAIN", 600)
    signals = []
    monkeypatch.setattr(signal, "raise_signal", signals.append)
    with pytest.raises(TooLong), at_most(0.1):
        while not signals:
            pass
    assert not signals


def test_two_limits_never_raise_signals_at_once_on_windows(windows, monkeypatch):
    meeting = threading.Barrier(2)
    overlaps = []

    def wait_for_another_signal(_):
        with suppress(threading.BrokenBarrierError):
            overlaps.append(meeting.wait(timeout=0.2))

    def interrupt_twice(alarm):
        alarm.interrupt()
        alarm.interrupt()

    monkeypatch.setattr("crdtviz.user_code.limits.interrupt_main", lambda: None)
    monkeypatch.setattr(signal, "raise_signal", wait_for_another_signal)
    alarms = [Alarm(0, TooLong), Alarm(0, TooLong)]
    threads = [threading.Thread(target=interrupt_twice, args=[alarm]) for alarm in alarms]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert not overlaps
    assert meeting.broken, "no signal was raised"
