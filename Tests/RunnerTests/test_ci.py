"""Tests how .ci/run joins its two runs, and how it finds the previous release."""

from checkout import Checkout, steps_in

LEFT_OUT = "The upgrade tests were left out"


class CI(Checkout):
    def test_a_plain_clone_passes_and_says_that_it_left_the_upgrade_out(self):
        output = self.run_command(".ci/run")
        self.assertCountEqual(steps_in(output), self.listed("--ci"))
        self.assertIn(LEFT_OUT, output)
        self.assertNotIn("ReleaseTests/upgrade", output)
        self.assertIn("The conversion tests were left out", output)
        self.assertNotIn("ReleaseTests/conversion", output)
        passed = output.count("\nran ") - output.count("\nran tools/setup")
        passed -= output.count("\nran tools/build") + output.count("\nran tools/check")
        self.assertEqual(output.splitlines()[-1], f"{passed} passed, 0 failed")

    def test_the_previous_release_is_passed_on_if_it_exists(self):
        previous = self.root.parent / "shared/released/e0b16ac/bin"
        previous.mkdir(parents=True)
        self.define('tests() { echo "$1 from $(printenv CARILLON_PREVIOUS_RELEASE)"; }')
        output = self.run_command(".ci/run")
        self.assertIn(f"Tests/ReleaseTests/upgrade from {previous}\n", output)
        self.assertNotIn(LEFT_OUT, output)

    def test_the_old_releases_are_passed_on_if_they_exist(self):
        released = self.root.parent / "shared/released"
        released.mkdir(parents=True)
        self.define('tests() { echo "$1 from $(printenv CARILLON_OLD_RELEASES)"; }')
        output = self.run_command(".ci/run")
        self.assertIn(f"Tests/ReleaseTests/conversion from {released}\n", output)
        self.assertNotIn("The conversion tests were left out", output)

    def test_all_steps_run_after_a_failed_test_and_the_end_names_it(self):
        self.define("step_smoke() { real_tests sh -c 'echo FAIL: lost; false'; }")
        output = self.run_command(".ci/run", 1)
        self.assertCountEqual(steps_in(output), self.listed("--ci"))
        self.assertIn("FAIL: lost", output.rpartition("\n-- ")[2])
        self.assertRegex(output, r" passed, 1 failed\n$")

    def test_a_skip_in_either_run_is_a_failure(self):
        self.define("step_smoke() { skip why; }; step_rest() { skip why; }")
        self.assertRegex(self.run_command(".ci/run", 1), r" passed, 2 failed\n$")

    def test_no_test_runs_after_a_failed_build(self):
        self.script("tools/build", "false")
        self.assertEqual(steps_in(self.run_command(".ci/run", 1)), ["check"])

    def test_a_missing_dependency_ends_the_run(self):
        self.define("step_setup() { return 69; }")
        self.assertEqual(steps_in(self.run_command(".ci/run", 69)), ["check"])
