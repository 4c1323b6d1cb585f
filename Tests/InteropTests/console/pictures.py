"""Takes the pictures of the README and the manual, from a new estate or from CARILLON_ESTATE."""

import argparse
from pathlib import Path

from browser import chromium
from estate_case import shared_estate
from nodes import ROOT, eventually, interrupt_on_signals

# The name, the address, the height and the colours.
PICTURES = [
    ("overview", "/", 809, "light"),
    ("flow", "/jobs/rebuild-warehouse", 810, "light"),
    ("job", "/jobs/ledger-export", 1212, "dark"),
    ("timeline", "/schedules/-/coming", 800, "light"),
    ("schedule", "/schedules/subscription-sync/default/edit", 800, "light"),
    ("graph", "/events/-/graph", 800, "light"),
    ("execution", "/executions/{failed}", 560, "light"),
]


def add_backfilled_schedule(estate):
    """Returns the address of a month with runs that are done, owed and dismissed."""
    command = 'case "$CARILLON_DUE" in ????-??-09* | ????-??-1[78]*) exit 1;; esac'
    estate.post("/jobs", name="load-orders", command=command, retry={"retries": 0})
    timing = {"cron": "30 0 * * *", "zone": "Europe/Berlin", "catchUp": "EACH"}
    estate.post("/schedules", job="load-orders", name="nightly", **timing)
    path = "/schedules/load-orders/nightly"
    days = {"startTime": "2026-02-28T23:00:00Z", "endTime": "2026-03-26T23:00:00Z"}
    operation = estate.post(path + ":backfill", range=days)["id"]
    eventually("the backfill", lambda: estate.get(f"/operations/{operation}").get("endTime"), 120)
    estate.post(path + ":dismiss", range={"endTime": "2026-03-10T00:00:00Z"})
    return path + "?month=2026-03"


def main():
    parser = argparse.ArgumentParser("tools/pictures", description=__doc__)
    parser.add_argument("--out", type=Path, default=ROOT / "docs/images", help="(docs/images)")
    folder = parser.parse_args().out
    interrupt_on_signals()
    estate = shared_estate()
    failed = estate.executions('dead_letter = true AND error:"disk quota"')[0]["id"]
    with chromium().new_context(timezone_id="Europe/Berlin", locale="en-GB") as context:
        estate.sign_in(context, "admin")
        page = context.new_page()
        for name, address, height, colours in PICTURES:
            page.set_viewport_size({"width": 1280, "height": height})
            page.emulate_media(color_scheme=colours)
            answer = page.goto(estate.url + address.format(failed=failed), wait_until="networkidle")
            assert answer.ok, f"{address}: {answer.status}"
            # An overloaded machine can cause the warning about a missing quorum.
            warnings = page.locator("#strip .callout").all_inner_texts()
            assert not warnings, f"{address}: {warnings}"
            page.screenshot(path=folder / f"{name}.png", caret="initial")
        page.goto(estate.url + add_backfilled_schedule(estate), wait_until="networkidle")
        page.locator(".time-calendar").screenshot(path=folder / "times.png", caret="initial")


if __name__ == "__main__":
    main()
