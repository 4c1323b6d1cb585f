"""The cases of windows and calendars in the requests of schedules, calendars and queues."""

from nodes import eventually

from .cases import Acts, Shown, under

# It covers the due times of the worlds' schedules in UTC, but not in Tokyo.
LEAP_DAY = {"cron": "0 0 29 2 *", "span": "18000s"}
MAKE_UP = "SchedulerTests/MakeUpTests.swift:"


def calendar(w, suffix=""):
    w.attempt(
        "CreateCalendar", calendar={"name": w.name + suffix, "days": ["2001-01-01..2043-01-01"]}
    )
    return w.name + suffix


def windows(path, then=None, note=Shown):
    cases = {
        "cron": Acts(LEAP_DAY["cron"], {"span": LEAP_DAY["span"]}, then),
        "span": Acts(LEAP_DAY["span"], {"cron": LEAP_DAY["cron"]}, then),
        "zone": Acts("Asia/Tokyo", LEAP_DAY, then),
        "note": note("why", LEAP_DAY, then),
    }
    return under(path, cases)


def next_window(w, answer):
    """The leader plans it a moment after the update."""

    def planned():
        return w.api("GetQueue", queue=w.name).get("next_window")

    return "windows" in answer and eventually("the queue's next window", planned)
