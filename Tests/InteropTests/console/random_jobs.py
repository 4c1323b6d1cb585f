"""Valid jobs with random fields, as members of a job file."""

PASSWORD = "s3cr3t"
TEXTS = [
    *(
        "yes",
        "null",
        "1.10",
        "22:00",
        "0x1F",
        "~",
        "- a",
        "a: b",
        "a #b",
        "*",
        "&a",
        "!x",
        "%",
        "@x",
    ),
    *(
        " padded ",
        "two\nlines",
        "ends\n",
        "\n\nstarts",
        " indented\nblock\n\n",
        "dos\r\nline",
        "a\tb",
    ),
    *("'", '"', "\\n", "{{ x }}", "[1]", "---", "</textarea><b>", "&amp;", "***", "a=b,c"),
    *("café", "cafe\u0301", "😀", "\u2028", "\u0085", "\ufeff", "\u202e", "\u00a0", "\x1b[0m"),
]
DURATIONS = ["1500ms", "90s", "1h30m", "2d"]
SCHEMA = {
    "type": "object",
    "properties": {
        "mode": {"type": "string", "enum": ["on", "1"], "default": "on", "x-variable": True},
        "days": {"type": "integer", "default": 30, "x-variable": True},
        "pin": {"type": "string", "writeOnly": True, "default": PASSWORD + "0", "x-variable": True},
    },
}


def some(random, fields):
    return {key: value for key, value in fields.items() if random.random() < 0.4}


def process(random):
    secret = f"{PASSWORD}{random.randrange(100)}"
    command = random.choice(["echo ", f"curl https://ann:{secret}@host\necho "])
    variables = some(random, {"A": random.choice(TEXTS), "B": "", "DB_PASSWORD": secret})
    # A command with Windows line ends is rejected.
    return {"command": command + random.choice(TEXTS).replace("\r", ""), "environment": variables}


def steps(random):
    made = []
    for name in random.sample(["fetch", "on", "no", "a-1", "load"], random.randint(1, 5)):
        options = {"timeout": random.choice(DURATIONS), "retries": random.choice([0, 2])}
        options |= {"needs": [step["name"] for step in made[-2:]], "allowFailure": True}
        options |= {"payload": {"text": random.choice(TEXTS), "token": PASSWORD + name}}
        made.append({"name": name} | process(random) | some(random, options))
    cleanup = {"name": "tidy", "command": "true", "when": random.choice(["always", "failure"])}
    undoes = random.choice(["all", "none", [made[0]["name"]]])
    return made + random.choice([[], [cleanup | {"undoes": undoes}]])


def schedule(random, name, has_parameters):
    timings = [{"cron": cron} for cron in ("0 3 1 1 *", "H 4 L 2 *", "@yearly")]
    timings += [{"interval": {"every": 90, "unit": "day"}}, {"atTime": "2040-01-01T00:00:00Z"}]
    payload = {"days": 7, "pin": PASSWORD + name}
    if not has_parameters:
        payload = {random.choice(TEXTS): [random.choice(TEXTS), 1.5, None], "password": PASSWORD}
    options = {"zone": "Asia/Tokyo", "overlap": "allow", "enabled": False, "payload": payload}
    options |= {"jitter": "90s", "description": random.choice(TEXTS), "priority": 2}
    return {"name": name} | random.choice(timings) | some(random, options)


def job(random, name):
    def duration():
        return random.choice(DURATIONS)

    options = {
        "stopOnError": random.choice([True, False]),
        "sshHosts": random.choice([True, False]),
        "description": random.choice(TEXTS),
        "enabled": False,
        "queue": "other",
        "priority": 3,
        "zone": "Europe/Berlin",
        "labels": {"site": random.choice(["1.10", "no", "a b"])},
        "config": {"text": random.choice(TEXTS), "n": 2**60, "apiKey": PASSWORD, "empty": {}},
        "retry": some(random, {"retries": 2, "delay": "1500ms", "jitterPercent": 0}),
        "timeouts": some(random, {"attempt": duration(), "startWithin": duration()}),
        "placement": {"required": "role = db"},
        "target": some(random, {"mode": "all", "wave": 2, "canary": 1}) | {"mode": "all"},
        "concurrency": {"limit": 2},
        "rate": {"permits": 5, "period": "90s"},
        "notify": {"to": ["ops@example.org"]} | some(random, {"longerThan": duration()}),
        "deduplication": {"conflict": "keep"},
        "resources": {"memoryBytes": "512MiB"},
        "payloadSchema": SCHEMA,
    }
    made = {"name": name} | some(random, options)
    made |= {"steps": steps(random)} if random.random() < 0.5 else process(random)
    names = random.sample(["default", "nightly", "true"], random.randint(0, 3))
    return made | {"schedules": [schedule(random, n, "payloadSchema" in made) for n in names]}
