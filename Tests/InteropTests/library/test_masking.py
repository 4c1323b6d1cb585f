import base64
import contextlib
import io
import json
import logging.handlers
import random
import re
import subprocess
import time
import unittest
from unittest import mock
from urllib.parse import quote_plus

from nodes import ROOT

from carillon import api
from carillon._masking import Masker, emoji, markers, rules
from carillon._work import output, records


def masker(*secrets, **policy):
    return Masker([one.encode() for one in secrets], api.MaskingPolicy(**policy))


class Masking(unittest.TestCase):
    def check(self, marked, **policy):
        self.assertEqual(
            masker(**policy).text(re.sub("[«»]", "", marked)), re.sub("«.*?»", "***", marked)
        )

    def test_secrets_are_masked_in_the_output_of_a_thread_without_an_attempt(self):
        running = {mock.Mock(masker=masker("hunter22")): frozenset([b"hunter22"])}
        self.enterContext(mock.patch.dict(output.with_secrets, running))
        with contextlib.redirect_stdout(io.StringIO()) as printed, output.captured():
            print("it is hunter22")
        self.assertEqual(printed.getvalue(), "it is ***\n")

    def test_secrets_are_masked_in_a_record_that_is_not_formatted(self):
        running = {mock.Mock(masker=masker("hunter22")): frozenset([b"hunter22"])}
        self.enterContext(mock.patch.dict(output.with_secrets, running))
        records.install()
        logger, kept = logging.Logger("kept"), logging.handlers.BufferingHandler(9)
        logger.addHandler(kept)
        error, harmless, login = OSError("no login"), OSError(), {"as": ["hunter22", 1]}
        error.__cause__, login["cycle"] = ValueError("hunter22"), login
        logger.error({"key": b"hunter22"}, exc_info=error, extra={"login": login})
        logger.error("%d", 1, exc_info=harmless, extra={"ids": {1}})
        masked, plain = kept.buffer
        self.assertNotIn("hunter22", repr(vars(masked)))
        self.assertRegex(str(masked.exc_info[1]), r"(?s)ValueError: \*\*\*.*OSError: no login")
        self.assertEqual((masked.login["as"], login["as"]), (["***", 1], ["hunter22", 1]))
        self.assertEqual((plain.args, plain.exc_info[1], plain.ids), ((1,), harmless, {1}))

    def test_the_emoji_properties_are_those_of_the_cluster(self):
        source = (
            ROOT / "Sources/2-Core/JSONSchema/Patterns/ScalarSet+Properties.swift"
        ).read_text()
        ranges = re.findall(r"0x(\w+)\.\.\.0x(\w+)", source)
        wanted = [low if low == high else f"{low}-{high}" for low, high in ranges]
        self.assertEqual(" ".join(emoji.PROPERTIES.values()).split(), wanted)

    def test_the_cases_of_the_nodes_own_worker(self):
        source = (ROOT / "Tests/2-Core/MaskingTests/PatternTests.swift").read_text()
        table = re.sub(
            r"\\#?\(data\)", "MIIEvQ+/" * 8, source.split("cases = [")[1].split('"no ---')[0]
        )
        cases = re.findall(r'#"(.*?)"#|("[^"]*")', table)
        self.assertGreater(len(cases), 30)
        for raw, plain in cases:
            self.check(raw or json.loads(plain))
        self.check("no -----BEGIN PRIVATE KEY-----" + "\n«text»" * 7 + "\ntext")
        self.check("password=hunter2", defaults=False)

    def test_a_line_of_json_stays_valid(self):
        source = (ROOT / "Tests/2-Core/MaskingTests/PatternTests.swift").read_text()
        cases = re.findall(r'\(#"(.*)"#, #"(.*)"#\)', source.split("jsonLines")[1])
        self.assertGreater(len(cases), 9)
        hide = masker("4711", "nested", rules=[r"pin-\S+"]).text
        for text, expected in cases:
            self.assertEqual(hide(text), expected)
        line = json.dumps({"a": ['é"\\\n', -1.5e30, None, {"": 10}]})
        for end in range(len(line) + 1):
            for start in range(2, end):
                json.loads(markers.hide(line, [(start, end)]))

    def test_forms_of_a_secret(self):
        secret = "p'ä\"ss/w ord\\" * 9
        hide = masker(secret).text
        for form in repr(secret), repr(secret.encode()), json.dumps(secret), quote_plus(secret):
            self.assertEqual(hide(form).strip("b'\""), "***")
        for prefix in "", "u:", "abc:":
            self.assertLess(len(hide(base64.encodebytes((prefix + secret).encode()).decode())), 20)
        self.assertEqual(hide("it is " + secret[:9], is_cut=True), "it is ***")

    def test_secrets_that_a_shell_has_quoted(self):
        script = 'export -p | grep " A="; set | grep ^A=; printf "%q" "$A"; set -x; : "$A"'
        for secret in 'a$b"c\\d`garden', "#a b,c#~=~garden", "'it''s garden'", "a'b\tcé garden":
            for shell, locale in ("bash", "C"), ("bash", "C.UTF-8"), ("dash", "C"):
                variables = {"A": secret, "LC_ALL": locale, "PATH": "/usr/bin:/bin"}
                done = subprocess.run(
                    [shell, "-c", script], env=variables, capture_output=True, text=True
                )
                self.assertIn("garden", done.stdout)
                self.assertNotIn("garden", masker(secret).text(done.stdout + done.stderr))

    def test_a_secret_is_found_in_json(self):
        has_secret = masker("4711", 'a"b\\c', '{"a": [1]}').has_secret
        for text in '{"4711":1}', "[147110]", '["\\u0034711"]', '"a\\"b\\\\c"', '[{"a":[1]}]':
            self.assertTrue(has_secret(text.encode()), text)
        for text in "", '["471", 1, "\\u0034", "***"]', '{"password":"abc"}':
            self.assertFalse(has_secret(text.encode()), text)

    def test_rules(self):
        for rule, marked in [
            (r"\b\d{4}(-\d{4})+\b", "é «1234-5678-9012» and 1234"),
            (r"(?<=pin +)\d+?", "pin  «4711», bin 4711"),
            (r"^k\w+$", "«key»\r\nmonkey\n«kin»"),
            ("ab?c(?!d)x*", "«acx» abcd"),
            (r"(?<name>\p{Lu})[^\s\]a-c-]\u{41}\x42\.", "«ÄxAB.» ÄbAB."),
            (r"[\p{Extended_Pictographic}\p{Emoji_Component}]+", "a «🔔👍🏽©» é"),
            (r"\p{Regional_Indicator}+\P{Emoji_Component}", "«🇳🇴!» 🇳🇴1"),
            ("(unreadable", "«all of it»"),
        ]:
            self.check(marked, rules=[rule])

    def test_random_rules_cover_what_re_can_match(self):
        pick = random.Random(1).choice

        def rule(depth):
            if not depth:
                return pick(["a", "b", ".", "[^a]", "[b-c]"])
            shape = pick(["%s%s", "(%s|%s)", "(%s)*%s", "%s(?:%s)+", "(%s){1,2}%s", "(%s)?%s"])
            return shape % (rule(depth - 1), rule(pick(range(depth))))

        for _ in range(500):
            pattern, text = rule(3), "".join(pick("abc") for _ in range(8))
            spans = [(i, j) for j in range(9) for i in range(j) if re.fullmatch(pattern, text[i:j])]
            wanted, found = (
                {i for span in one for i in range(*span)}
                for one in (spans, rules.find([pattern], text))
            )
            self.assertEqual(found, wanted, (pattern, text))

    def test_no_rule_takes_exponential_time(self):
        start = time.process_time()
        self.check("a" * 5000, rules=["(a+)+b"])
        self.assertLess(time.process_time() - start, 2)
