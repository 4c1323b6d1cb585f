import ArgumentParser
import Messages
import Testing
import Units

@testable import Console
@testable import Control
@testable import ControlMain

/// Every field of a consumer, an event type and a replay is in its form, and the command beside the form
/// does the same.
@Suite struct ResourceFormTests {
  private func words(of command: CLICommand) -> [String] {
    command.text.split(separator: " ").dropFirst().map { String($0.filter { $0 != "'" }) }
  }

  private func checkEveryField<Resource: NamedResource & EditableResource>(
    of stored: Resource, except excluded: [String]
  ) async throws {
    let rows = Resource.rows(for: nil)
    for leaf in EveryField.leaves(of: Resource.self) where !excluded.contains(leaf.path) {
      let (text, json) = EveryField.formSample(for: leaf)
      let values = FormValues(posting: [leaf.path: text], to: rows.map { $0.field(stored) })
      try #require(values.changed == [leaf.path], "the form lacks \(leaf.path)")
      let edited = try rows.read(values, into: stored)
      #expect(try EveryField.value(at: leaf.path, in: edited) == json, "\(leaf.path)")
      #expect(edited.lines != stored.lines, "'get' lacks \(leaf.path)")

      let line = words(of: rows.command(CLICommand(noun: Resource.noun, "update", ["r"]), values))
      let parsed = try await Clusterctl.asyncParseAsRoot(
        line.map { $0 == "SCHEMA.json" ? text : $0 })
      let sent = try await #require(parsed as? ResourceUpdate<Resource>).edited(stored)
      #expect(try EveryField.value(at: leaf.path, in: sent) == json, "\(line)")
    }
  }

  @Test func everyFieldOfAnEventType() async throws {
    try await checkEveryField(of: EventType(name: "r"), except: ["name"])
  }

  @Test func everyFieldOfANoticeChannel() async throws {
    try await checkEveryField(of: NoticeChannel(name: "r"), except: ["name"])
  }

  @Test func calendar() async throws {
    try await checkEveryField(of: Messages.Calendar(name: "r"), except: ["name"])
  }

  @Test func pool() async throws {
    try await checkEveryField(of: Pool(name: "r", units: 1), except: ["name"])
  }

  @Test func noticeSettings() async throws {
    let stored = NoticeSettings(allowedHosts: ["kept", "removed"])
    let rows = NotificationForms.settingsRows
    // The command takes certificates from a file.
    for leaf in EveryField.leaves(of: NoticeSettings.self) where leaf.path != "trusted_certificates"
    {
      let text = leaf.path == "allowed_hosts" ? "kept, added" : EveryField.sample(for: leaf).0
      let values = FormValues(posting: [leaf.path: text], to: rows.map { $0.field(stored) })
      let line = words(of: NotificationForms.command(changing: stored, values)).dropFirst(2)
      let request = try await NotificationSetup.asyncParse(Array(line)).request(changing: stored)
      #expect(request.updateMask == [leaf.path])
      #expect(try rows.read(values, into: stored) == request.settings)
    }
  }

  /// The start cannot be changed, and a consumer's backoff has only the fields about waits.
  @Test func everyFieldOfAConsumer() async throws {
    try await checkEveryField(
      of: Consumer(name: "r", job: "j"),
      except: [
        "name", "start_offset", "start_time", "backoff.retries", "backoff.on_lost",
        "backoff.lost_limit", "backoff.final_exit_codes",
      ])
  }

  @Test(arguments: [["start_offset": "0"], ["start_time": "2033-05-18T03:33:20"]])
  func startOfAConsumer(_ typed: [String: String]) async throws {
    let rows = Consumer.rows(for: nil)
    let values = FormValues(posting: typed, to: rows.map { $0.field(Consumer()) })
    let made = try rows.read(values, into: Consumer(name: "c"))
    let line = words(of: rows.command(CLICommand("consumer create", "c"), values))
    #expect(made.start != nil)
    #expect(try await ConsumerCreate.asyncParse(Array(line.dropFirst(2))).definition() == made)
  }

  @Test(arguments: [
    ["range.end_time": "2033-05-18T03:33:20", "rate": "7", "filter.names": "a.*, b"],
    ["first_offset": "0", "last_offset": "9", "filter.predicate": "payload.a>1"],
    ["filter.source": "s", "filter.key": "k", "filter.include_system": "true"],
  ])
  func replay(_ typed: [String: String]) async throws {
    let values = FormValues(
      posting: typed.merging(["job": "j"]) { $1 }, to: ReplayForm.fields(now: EveryField.time))
    let command = try await EventReplay.asyncParse(
      Array(words(of: ReplayForm.command(values)).dropFirst(2)))
    var request = try await command.request()
    request.into = .job("j")
    #expect(command.to == "job:j" && request.filter != nil)
    #expect(try ReplayForm.request(values) == request)
  }

  @Test(arguments: [
    (["consumer": "c"], "consumer"), (["rate": "0"], "rate"),
    (["last_offset": "4"], "first_offset"),
    (["first_offset": "1", "last_offset": "0"], "last_offset"),
    (["range.start_time": ""], "range.start_time"),
  ])
  func wrongReplayNamesItsField(_ typed: [String: String], _ field: String) {
    let values = FormValues(
      posting: typed.merging(["job": "j"]) { $1 }, to: ReplayForm.fields(now: EveryField.time))
    let failure = #expect(throws: Failure.self) { try ReplayForm.request(values) }
    #expect(failure?.violations.map(\.field) == [field])
  }
}
