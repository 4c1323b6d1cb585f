"""Commands that must have the same outcome wherever they run. SLEEP stands for a long sleep."""

from dataclasses import dataclass

KILLED = r"killed the background processes .*: sleep \(.*'wait'.*waitForBackground"
MISSING = "cd.* /missing"
SECRET = "contains the value of one of the job's secrets"


@dataclass
class Row:
    command: str
    #: The exit code of a failure, or a pattern for its error. None means that the run completes.
    failure: int | str | None = None
    #: The words between `[` and `]` in the log.
    prints: str = ""
    flags: tuple[str, ...] = ()


ROWS = [
    # Statements
    Row("echo [a]; (exit 3); echo [b]", 3, "a"),
    Row("echo [a]\n(exit 3)\necho [b]", 3, "a"),
    Row("false || echo [a]; false && true; echo [b]", None, "a b"),
    Row("cd /missing && echo [a]; echo [b]", MISSING),
    Row("cd / && echo [a] | cat\ncd /missing &&\n  echo [b]\necho [c]", MISSING, "a"),
    Row("cd /missing && true || echo [a]; set +e; cd /missing && echo [b]; echo [c]", None, "a c"),
    Row("false; false | cat; echo [a]", None, "a", ("--no-stop-on-error",)),
    Row("#!/bin/sh\nfalse; false | cat; echo [a]", None, "a"),
    # Pipelines
    Row("(exit 3) | cat", 3),
    Row("x=$( (exit 3) | cat); echo [a]", 3),
    Row("f() { (exit 3); echo [a]; }; f | cat", 3),
    Row("(exit 3) | cat || echo [$?] | cat", None, "3"),
    Row("set +e; (exit 3) | cat; { false; echo [a]; } | cat", None, "a"),
    Row("echo 'a\nb' | cat >/dev/null\nabsent | cat", r"\b3: absent: .*not found|^/bin/sh: absent: "),
    Row("cat <<E | cat\n[$(echo 'a|b' | cat)]\nE", None, "a|b"),
    # SIGPIPE
    Row("yes [a] | head -n 1", None, "a"),
    Row("yes | cat | head -n 1 >/dev/null; x=$(yes b | head -n 1); echo [$x]", None, "b"),
    Row("if yes | grep -q y; then yes [a] | head -n 1 && echo [b]; fi", None, "a b"),
    Row("if (echo x; exit 1) | cat | grep -Fq x; then echo [a]; else echo [b]; fi", None, "a"),
    Row("(echo x; exit 1) | grep x >/dev/null && echo [a]; (exit 3) | grep -q x; echo [b]", 1, "a"),
    Row("if (echo x; exit 1) | LC_ALL=C command grep -q x; then echo [a]; fi", None, "a"),
    Row("(echo [a]; exit 3) | grep a", 3, "a"),
    Row("while :; do echo [a]; done | head -n 1", None, "a"),
    Row("(exit 3) | yes | head -n 1; echo [a]", 3),
    Row("yes | (exit 3)", 3),
    Row("true | sh -c 'kill -s PIPE $$'; echo [a]", 141),
    # Background processes
    Row("SLEEP & SLEEP &", KILLED),
    Row("(SLEEP >/dev/null 2>&1 &); echo [a]", KILLED, "a"),
    Row("SLEEP & exit 3", 3),
    Row("setsid SLEEP &"),
    Row("(sleep 3; echo [a]) & wait", None, "a"),
    # Results and events
    Row("echo NaN >&3", "not valid JSON"),
    Row('echo "[\\"${TOKEN}_logs\\"]" >&3', f"the result {SECRET}"),
    Row('echo "{\\"name\\": \\"a\\", \\"key\\": \\"$TOKEN\\"}" >&4', f"the event's key {SECRET}"),
]  # fmt: skip
