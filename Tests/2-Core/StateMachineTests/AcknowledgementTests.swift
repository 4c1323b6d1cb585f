import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct AcknowledgementTests {
  private func list(
    _ node: SingleNode, _ request: ListIncidentsRequest = ListIncidentsRequest(),
    by principal: String = "ann"
  ) -> ListIncidentsResponse {
    node.query(.listIncidents, request, by: principal).message(ListIncidentsResponse.self)
      ?? ListIncidentsResponse()
  }

  /// Returns a cluster in which bob operates only the first of the jobs `own` and `other`.
  private func teams(_ change: (inout Job) -> Void = { _ in }) -> SingleNode {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(names: ["own"]))
    for name in ["own", "other"] {
      _ = node.job(name) {
        ($0.notify, $0.retry) = (NotifyPolicy(to: [SingleNode.ops]), RetryPolicy(retries: 0))
        change(&$0)
      }
    }
    return node
  }

  @Test func acknowledgementStopsRemindersUntilItIsWithdrawn() throws {
    var node = SingleNode.notifying()
    var request = AcknowledgeIncidentRequest(incident: "job/a", note: "ordered")
    #expect(node.send(.acknowledgeIncident, request).reason == .notFound)
    node.runOnce(succeeds: false)
    let message = node.sealMessage()
    node.settleMessage(try #require(message))
    #expect(node.send(.acknowledgeIncident, request).isSuccess)
    node.idle(for: .hours(50))
    let shown = try #require(list(node).incidents.first)
    #expect([shown.job, shown.acknowledgedBy, shown.note] == ["a", "ann", "ordered"])
    #expect(shown.summary.contains("failed") && node.listedNotifications().count == 1)
    request.undo = true
    #expect(node.send(.acknowledgeIncident, request).message(Incident.self)?.acknowledgedBy == "")
    node.idle(for: .hours(25))
    #expect(node.listedNotifications().last?.reminder == true)
  }

  @Test func incidentOfAJobShowsTheSilenceOfTheHostOnWhichItFailed() {
    var node = teams()
    node.join("db1")
    let silence = Silence(host: "db1", untilTime: node.clock + .hours(1))
    node.send(.createSilence, CreateSilenceRequest(silence: silence))
    node.runOnce("own", succeeds: false)
    let shown = list(node, ListIncidentsRequest(host: "db1")).incidents
    #expect(
      shown.map(\.silenceEndTime) == [silence.untilTime] && node.listedNotifications().isEmpty)
  }

  @Test func pagesMissNoIncidentWhenAnEarlierOneEnds() throws {
    var node = SingleNode.notifying()
    for name in ["b", "c"] { node.job(name, notify: NotifyPolicy(to: [SingleNode.ops])) }
    for name in ["a", "b", "c"] { node.runOnce(name, succeeds: false) }
    let first = list(node, ListIncidentsRequest(pageSize: 1))
    node.runOnce(try #require(first.incidents.first).job, succeeds: true)
    let rest = list(node, ListIncidentsRequest(pageToken: first.nextPageToken))
    #expect((first.incidents + rest.incidents).map(\.job).sorted() == ["a", "b", "c"])
  }

  @Test func narrowedOperatorAcknowledgesOnlyItsOwnJobs() {
    var node = teams()
    _ = node.session()
    for name in ["own", "other"] { node.runOnce(name, succeeds: false) }
    #expect(list(node).incidents.count == 2)
    #expect(list(node, by: "bob").incidents.map(\.id) == ["job/own"])
    let reasons = ["job/other", "job/own"].map {
      let request = AcknowledgeIncidentRequest(incident: $0, note: "why")
      return node.send(.acknowledgeIncident, request, principal: "bob").reason
    }
    #expect(reasons == [.notFound, nil])
    #expect(node.audited.map { "\($0.subject): \($0.note)" } == ["job/own: why"])
  }

  @Test func sharedIncidentHidesForeignJobsAndNeedsTheRoleEverywhere() {
    var node = teams { $0.placement = Placement(required: "host = db1") }
    node.disconnect(node.join("db1"))
    for name in ["own", "other"] { _ = node.enqueue(name) }
    node.idle(for: .hours(3))
    #expect(list(node, ListIncidentsRequest(host: "db1")).incidents.map(\.jobCount) == [2])
    let seen = list(node, by: "bob").incidents
    #expect(seen.map(\.jobs) == [["own"]] && seen.map(\.jobCount) == [1])
    #expect(list(node, ListIncidentsRequest(job: "other"), by: "bob").incidents.isEmpty)
    let request = AcknowledgeIncidentRequest(incident: "hosts/db1")
    #expect(node.send(.acknowledgeIncident, request, principal: "bob").reason == .permissionDenied)
    #expect(node.send(.acknowledgeIncident, request).isSuccess)
  }

  @Test func findingsNeedAnUnlimitedRoleAndThoseAboutTokensAnAdmin() {
    var node = teams()
    node.grant("olga", .operator)
    for check in ["disk", "tokens"] {
      let finding = ClusterFinding(
        check: check, subject: "x", isSevere: false, message: check, nextStep: "")
      node.machine.raise(finding, &node.output)
    }
    let seen = ["ann", "olga", "bob"].map { list(node, by: $0).incidents.map(\.summary).sorted() }
    #expect(seen == [["disk", "tokens"], ["disk"], []])
    let request = AcknowledgeIncidentRequest(incident: "tokens/x")
    #expect(node.send(.acknowledgeIncident, request, principal: "olga").reason == .notFound)
  }
}
