"""Defines the jobs, and records when each of them has to run."""

import json
import shutil
import time
from pathlib import Path

from nodes import ROOT

from .machines import ADDRESSES, ENDPOINTS, HOSTS, UNITS, Site
from .records import Plan, append

# The arguments are the job, the part, the duration, and a condition on `due` for failing.
WORK = r"""#!/bin/bash
job=$1 part=$2 due=${DUE:-$(date -d "${CARILLON_DUE:?}" +%s)}
note() {
  printf '["%s","%s",%s,"%s",%s,"%s","%s",%s]\n' "$job" "${part/host/$HOSTNAME}" "$due" "$1" \
    "$EPOCHREALTIME" "$HOSTNAME" "$CARILLON_EXECUTION" "$CARILLON_ATTEMPT" >>/srv/ledger
}
note start; sleep "$3" || exit
if ((${4:-0})); then note fail; exit 3; fi
[ "$job" != emitter ] || echo "{\"name\": \"tick\", \"key\": \"due-$due\"}" >&4
echo "due-$due"; note end
"""
LISTENER = "DUE=$(grep -oP 'due-\\K[0-9]+') exec /srv/work listener run 1"
FLOW = """--on role=app --may-move --step 'lock -- /srv/work flow lock 1' \
    --step 'change:lock -- /srv/work flow change 15 due%300==0' \
    --step 'unlock when=always undoes=all -- /srv/work flow unlock 1'"""
POLICIES = {
    "each": "--overlap allow --catch-up each",
    "default": "",
    "at-most-once": "--overlap allow --catch-up nothing",
}
SSH = f"""--via ssh --with host={ADDRESSES["s1"]} --with user=deploy \
    --with host_key="$(cut -d' ' -f1,2 /etc/ssh/ssh_host_ed25519_key.pub)" """
WORKERS = list(UNITS)


def create(
    site: Site,
    job: str,
    times: range,
    machines: list[str],
    flags: str,
    parts: str = "run",
    policy: str = "each",
) -> None:
    """Each job has its own recipient, so an email's address identifies the job."""
    start, end = (time.strftime("%FT%TZ", time.gmtime(t)) for t in (times[0], times[-1] + 1))
    site.admin(f"""clusterctl --timeout 1m job create {job} {flags} --notify {job}@example.org \
          --notify-start-within 45s
        clusterctl schedule create {job} --job {job} --every {times.step}s --start {start} \
          --end {end} {POLICIES[policy]} --timeout 1m""")
    append(site.folder, Plan(job, list(times), parts.split(), machines, policy))


def before_upgrade(site: Site, seconds: int) -> int:
    """Returns the time of the first runs."""
    for machine in site.machines.values():
        machine.write("/srv/work", WORK)
        machine.sh("chmod 755 work")
    listener = {
        "event": "tick",
        "handler": "listener.sh",
        "notify": {"to": ["listener@example.org"]},
    }
    module = {"name": "ticks", "capabilities": {"events": {"listeners": [listener]}}}
    site.machines["s1"].write("/srv/ticks/module.json", json.dumps(module))
    site.machines["s1"].write("/srv/ticks/listener.sh", LISTENER)
    site.admin("""clusterctl module apply ticks; clusterctl secret set ssh/key <key
        clusterctl access grant library worker -o name >token""")
    host = site.machines["h2"]
    host.write("/srv/token", site.admin("cat token"))
    shutil.copy(Path(__file__).with_name("worker.py"), host.root / "srv")
    for package in "carillon", "carillon_handler":
        shutil.copytree(ROOT / "proto/python" / package, host.root / "srv" / package)
    unit = f"Environment=CARILLON_ENDPOINTS={ENDPOINTS}\nExecStart=python3 /srv/worker.py"
    host.write("/etc/systemd/system/library.service", f"[Service]\nRestart=always\n{unit}\n")
    host.sh("systemctl add-wants multi-user.target library; systemctl start library")

    start = int(time.time() + 75) // 30 * 30
    times = range(start, start + seconds)
    often, rarely = times[::30], times[start % 60 :: 60]
    create(site, "emitter", often, WORKERS, "--command '/srv/work emitter run 10'")
    append(site.folder, Plan("listener", list(often), ["run"], WORKERS, "each"))
    create(site, "library", times[::15], ["h2"], "--handler library")
    create(site, "flow", rarely, HOSTS, FLOW, "lock change unlock")
    flags = "--on h1 --command '/srv/work pinned run 15'"
    create(site, "pinned", times[5::30], ["h1"], flags, policy="default")
    flags = "--on h2 --retries 0 --on-lost fail --command '/srv/work payment run 20'"
    create(site, "payment", times[10::30], ["h2"], flags, policy="at-most-once")
    flags = "--on role=app --target all --command '/srv/work fleet host 5'"
    create(site, "fleet", times[20::60], HOSTS, flags, "h1 h2")
    flags = "--notify-on output --command '/srv/work report run 0'"
    create(site, "report", times[25::120], WORKERS, flags)
    flags = f"{SSH} --on h1 --secret ssh/key=file:KEY --command '/srv/work ssh run 20'"
    create(site, "ssh", times[40::60], ["h1", "s1"], flags, policy="default")
    # A job that fails repeatedly is flapping and sends little, so each failure gets a new job.
    for number, at in enumerate(times[60:-90:300]):
        flags = f"--command '/srv/work failing-{number} run 1 due=={at}'"
        create(site, f"failing-{number}", range(at - 30, at + 90, 30), WORKERS, flags)
    return start


def after_upgrade(site: Site, end: int) -> None:
    site.admin(f"""clusterctl notification setup --operators operators@example.org
        clusterctl host add s1 {SSH} --secret ssh/key --timeout 2m""")
    if times := range(int(time.time()) + 20, end, 60):
        flags = "--on s1 --retries 2 --command '/srv/work ssh-host run 20'"
        create(site, "ssh-host", times, [*WORKERS, "s1"], flags)
