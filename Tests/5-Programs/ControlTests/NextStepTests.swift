import Messages
import Queries
import StateMachine
import Testing
import Units

@testable import Console

/// The node's next step for every problem, as the console's main button shows it.
@Suite struct NextStepTests {
  private static let details = [
    "", "EXPIRED", "TIMEOUT", "LATE", "REPORT", "HANDLER", "CLEANUP", "IMPORT", "MISSED", "EVENT",
    "QUEUE_FULL", "CANCELLED", "UNFINISHED", "NO_RUN", "SCHEDULE_PAUSED", "SCHEDULE_DISABLED",
    "JOB_DISABLED", "IMPORT_DISABLED", "MODULE_DISABLED", "QUEUE_PAUSED", "HOST_DRAINED", "FROZEN",
    "HOST",
  ]

  @Test(arguments: JobHealth.Reason.allCases.dropFirst(), [false, true])
  func firstCommandIsHarmlessAndHasAPage(reason: JobHealth.Reason, isWatched: Bool) throws {
    for detail in Self.details {
      var health = JobHealth(
        reason: reason, execution: "0000000D80001", host: "db1", detail: detail, subject: "nightly",
        watched: isWatched)
      health.addWording(job: "backup")
      let (command, context) = (health.nextCommand, Comment(rawValue: health.nextStep))
      let first = health.nextStep.firstMatch(of: /clusterctl [^']*/)
      #expect(command == String(first?.output ?? ""), context)
      // These would stop work, or lose the values of a schedule.
      let words = command.split(separator: " ")
      #expect(
        !words.contains { ["cancel", "abandon", "forget", "delete", "run"].contains($0) }, context)
      guard !command.isEmpty, !["watch", "import"].contains(words[1]) else { continue }
      let link = try #require(CommandLink(command), context)
      switch Routes.find(link.target.segments)?.handler {
      case .form: #expect(link.isForm, context)
      case .page: #expect(!link.isForm, context)
      default: Issue.record("no page for '\(command)'")
      }
    }
  }

  @Test(arguments: [
    (JobHealth(reason: .pauseImposed, subject: "bob's"), "clusterctl schedule resume backup/bob's"),
    (JobHealth(reason: .paused, execution: "E1"), "clusterctl execution get E1"),
    (JobHealth(reason: .stopped, detail: "JOB_DISABLED"), "clusterctl job enable backup"),
    (
      JobHealth(reason: .lastRunFailed, execution: "E1", subject: "nightly"),
      "clusterctl execution requeue E1"
    ),
    (JobHealth(reason: .noWorker, detail: "IMPORT"), ""),
  ])
  func mainCommandDoesNotDependOnPunctuation(health: JobHealth, command: String) {
    var health = health
    health.addWording(job: "backup")
    #expect(health.nextCommand == command)
  }

  @Test func commandWithoutAPageStaysText() {
    let html = HTML.linkingCommands(
      in: "<b> 'clusterctl job update JOB --on HOST' or 'clusterctl job enable a'")
    #expect(
      String(decoding: html.bytes, as: UTF8.self)
        == #"&lt;b&gt; <code>clusterctl job update JOB --on HOST</code> or "#
        + #"<a href="/jobs/a/enable">Enable</a>"#
    )
  }
}
