import Masking
import Messages
import Testing
import Units

/// The differences between two versions of a job show no passwords.
@Suite struct ChangeTests {
  private func job(password: String) -> Job {
    let document = Bytes(#"{"db":{"password":"\#(password)"}}"#.utf8)
    var job = Job()
    job.command = "PGPASSWORD=\(password) dump"
    job.input = "password=\(password)"
    job.environment = [Label("API_TOKEN", password), Label("URL", "https://ann:\(password)@db")]
    job.config = document
    job.steps = [FlowStep(name: "s", payload: document, command: job.command)]
    job.steps[0].environment = [Label("API_TOKEN", password)]
    job.steps[0].launcherOptions = [Label("password", password)]
    return job
  }

  @Test func changedPasswordIsReportedWithoutItsValues() {
    let changes = job(password: "hunter3").changes(since: job(password: "hunter2"))
      .map { Masker().mask($0) }
    #expect(
      changes.map(\.field) == [
        "command", "steps.s.environment.API_TOKEN", "steps.s.launcher_options.password",
        "steps.s.command", "steps.s.payload", "input", "environment.API_TOKEN",
        "environment.URL", "config",
      ])
    for change in changes {
      #expect(!change.json.contains("hunter") && change.summary() == "a hidden value changed")
    }
  }

  @Test func differenceInALongScriptStaysVisible() {
    let same = String(repeating: "echo äöü\n", count: 2_000)
    let change = FieldChange(
      field: "command", before: same + "old" + same, after: same + "new" + same)
    let shown = Masker().mask(change, maxBytes: 100)
    #expect(shown.before.contains("\nold") && shown.after.contains("\nnew"))
    #expect(shown.before.utf8.count <= 100 && !shown.before.contains("\u{FFFD}"))
  }
}
