import Messages
import Testing

@testable import Console

@Suite struct DisplayNameTests {
  @Test(arguments: [
    ("FAILED", "Failed"), ("TIMEOUT", "Timed out"), ("QUEUE_PAUSED", "Queue paused"),
    ("CHILD_FAILED", "A step, host or child failed"), ("Leader: N1", "Leader: N1"), ("", ""),
  ])
  func statesAndReasonsHaveLabels(_ name: String, _ label: String) {
    #expect(DisplayName.of(name) == label)
  }

  @Test(arguments: [
    ("omit keep_definition, or wait", "omit “Only if unchanged”, or wait"),
    ("job.retry.max_delay: too long", "Max retry delay: too long"),
    ("ListSecrets needs admin", "“List secrets” needs admin"),
    ("the execution is RUNNING (QUEUE_PAUSED)", "the execution is running (queue paused)"),
    ("validate_only is not supported", "validate only is not supported"),
  ])
  func apiNamesInMessagesAreReplaced(_ message: String, _ expected: String) {
    let fields = [Field("keep_definition", "Only if unchanged")]
    #expect(DisplayName.message(message, fields: fields) == expected)
  }

  @Test(arguments: [
    "job 'keep_definition' and 'a RUNNING b' exist",
    "the job's my_job at db.example.org sends JSON",
    "run clusterctl settings reset flow_width", "set DB_PASSWORD  first...",
  ])
  func usersTextAndCommandsAreNotChanged(_ message: String) {
    #expect(DisplayName.message(message) == message)
  }

  @Test(arguments: [
    ("no server is set: run 'clusterctl notification setup'", "no server is set"),
    ("mx:25 has no TLS; to allow that, run: clusterctl notification setup", "mx:25 has no TLS"),
    ("db1 is drained until you run 'clusterctl host resume'", "db1 is drained"),
    ("cannot connect: refused", "cannot connect: refused"),
    ("clusterctl failed", "clusterctl failed"),
  ])
  func aProblemOmitsOnlyTheSuggestedCommand(_ message: String, _ expected: String) {
    #expect(DisplayName.problem(message) == expected)
  }

  @Test(arguments: [
    ("<b>: see 'clusterctl host list'.", "&lt;b&gt;: see LINK."),
    (
      "run 'clusterctl host add db1', or run: clusterctl host list -o name", "use LINK, or use LINK"
    ),
    ("run 'clusterctl worker join-command' or 'clusterctl host add'", "use LINK"),
    ("run: clusterctl release", "run: clusterctl release"),
  ])
  func aCommandBecomesALinkIfTheConsoleHasItsPage(_ message: String, _ expected: String) {
    let link = #"<a href="/hosts" target="_blank">the Hosts page</a>"#
    #expect(HTML.advice(message).bytes == Array(expected.replacing("LINK", with: link).utf8))
  }

  @Test(arguments: [
    ("execution abandon 0000000000A01", "/executions/0000000000A01/abandon"),
    ("execution abandon", "/executions"), ("job history a/b", "/jobs/a%2Fb/versions"),
    ("worker list", "/workers"), ("worker join-command", "/hosts"),
  ])
  func aCommandLinksToThePageOfItsSubject(_ command: String, _ path: String) {
    let html = String(decoding: HTML.advice("run 'clusterctl \(command)'").bytes, as: UTF8.self)
    #expect(html.hasPrefix("use <a href=\"\(path)\""))
  }

  @Test func aConfirmationOmitsTheWarningsThatItsPageShows() {
    let warnings = WriteWarnings()
    warnings.add(["no server is set: run 'clusterctl notification setup'", "the queue is new"])
    let page = Page("Job", [.warnings(["no server is set"])])
    let html = WriteWarnings.html(warnings.added(to: "Saved."), above: page)
    #expect(html == "Saved.<p>Warning: the queue is new.</p>")
  }

  @Test(arguments: [
    ("job.placement.required", "Where: use “Where”"),
    ("payload/rows/0", "Payload at /rows/0: use “Where”"),
    ("filter", "Filter: use placement.required"), ("job.steps[1].job", "Steps: use “Where”"),
  ])
  func aViolationBeginsWithTheLabelOfItsField(_ path: String, _ expected: String) {
    let fields = [Field("placement.required", "Where"), Field("payload", "Payload")]
    let failure = Failure.field(path, .fieldInvalid, "use placement.required")
    #expect(DisplayName.message(of: failure, fields: fields) == expected)
  }
}
