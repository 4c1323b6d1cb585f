"""Runs crontabs under Debian's cron, in namespaces that hide the machine's own."""

import os
import subprocess
import tempfile
import unittest

from nodes import ROOT

UNSHARE = ["unshare", "--mount", "--net", "--pid", "--mount-proc", "--kill-child"]

# With a new /run, cron takes its start for a boot.
SCRIPT = """
mount -t tmpfs none /run
mount -t tmpfs none /var/spool
mkdir -p /run/etc/pam.d /var/spool/cron/crontabs
cp /etc/passwd /etc/group /run/etc
printf '%s required pam_permit.so\n' auth account session >/run/etc/pam.d/cron
mount --bind /run/etc /etc
install -m 600 "$1" /var/spool/cron/crontabs/root
install -m 644 "$2" /etc/crontab
if [ -n "$3" ]; then
  mount -t tmpfs none /usr/sbin
  printf '#!/bin/sh\\nfor to; do :; done; cat >%s/.$to; mv %s/.$to %s/mail.$to' "$3" "$3" "$3" \\
    >/usr/sbin/sendmail
  chmod +x /usr/sbin/sendmail
fi
exec "$0" -f
"""


def command(user_crontab, system_crontab, mail=""):
    """With `mail`, cron shares the network, and its mails become files in that directory."""
    if os.geteuid() != 0 or subprocess.run([*UNSHARE, "true"]).returncode != 0:
        raise unittest.SkipTest("cron needs root and namespaces")
    # It is only unpacked: installed, it would run the machine's jobs.
    program = ROOT / ".build/cron"
    if not program.exists():
        with tempfile.TemporaryDirectory(dir=program.parent) as folder:
            unpack = "apt-get download -qq cron && dpkg-deb -x cron_*.deb ."
            subprocess.run(["sh", "-c", unpack], cwd=folder, check=True)
            os.rename(f"{folder}/usr/sbin/cron", program)
    unshare = [word for word in UNSHARE if word != "--net" or not mail]
    return [*unshare, "env", "-i", "sh", "-ec", SCRIPT, program, user_crontab, system_crontab, mail]
