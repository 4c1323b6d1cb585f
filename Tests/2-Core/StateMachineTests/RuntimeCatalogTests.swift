import Conversion
import Foundation
import Messages
import ReleasedLog
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct RuntimeCatalogTests {
  /// The runtime's events in the recorded logs, which reach nearly all of them.
  private func recordedEvents() throws -> [EventRecord] {
    var events: [EventRecord] = []
    let wanted = Set(RuntimeEvents.names).subtracting(newerEvents().map(\.name))
    let logs = RecordedLogs.names(of: "0.2.0")
    let first = logs.filter { $0.contains("requests") || $0.contains("operations") }
    for name in first + logs.filter({ !first.contains($0) })
    where !wanted.isSubset(of: events.map(\.name)) {
      var converter = Converter(StateMachine())
      var output = ApplyOutput(wantsAnswers: false)
      for entry in try RecordedLogs.read(name).entries {
        output.removeAll()
        converter.apply(index: entry.index, term: entry.term, batch: entry.batch, into: &output)
        events += output.changes.filter { $0.key.first == Keys.Kind.event.rawValue }
          .compactMap { EventRecord(offset: 0, $0.value ?? []) }
      }
    }
    // Release 0.2.0 let a publisher named `carillon` pass for the runtime.
    return events.filter { !$0.name.hasPrefix("vm.") }
  }

  private func newerEvents() -> [EventRecord] {
    var node = SingleNode.consuming()
    let change = Consumer(name: "c", description: "new")
    node.send(.updateConsumer, UpdateConsumerRequest(consumer: change, updateMask: ["description"]))
    node.send(.pauseConsumer, PauseConsumerRequest(consumer: "c"))
    node.send(.resumeConsumer, ResumeConsumerRequest(consumer: "c"))
    node.send(.seekConsumer, SeekConsumerRequest(consumer: "c", to: .offset(0)))
    node.send(.deleteConsumer, DeleteConsumerRequest(consumer: "c"))
    _ = node.job("asked") {
      ($0.approval, $0.timeouts) = (Approval(by: .operator), Timeouts(finishWithin: .seconds(1)))
    }
    let asked = (0..<2).map { _ in node.enqueue("asked")?.text ?? "" }
    node.approve(asked[0])
    node.send(.refuseExecution, RefuseExecutionRequest(execution: asked[1]))
    node.tick(after: .seconds(2))
    return (node.records(.event) + SingleNode.withAlerts().records(.event)).compactMap(
      EventReads.event)
  }

  private func typeName(_ value: JSON) -> String {
    switch value {
    case .string(let text): Instant(rfc3339: text) == nil ? "string" : "date-time"
    case .number: "integer"
    case .bool: "boolean"
    case .array: "array"
    default: "other"
    }
  }

  @Test func schemasDescribeWhatIsPublished() throws {
    let all = try (recordedEvents() + newerEvents()).filter {
      $0.source == StateMachine.systemSource
    }
    let byName = Dictionary(grouping: all, by: \.name)
    #expect(Set(byName.keys).symmetricDifference(RuntimeEvents.names) == [])
    var mistakes: Set<String> = []
    for (name, events) in byName {
      let schema = try JSON(parsing: try #require(RuntimeCatalog.entries[name]).schema)
      // Payloads of one length have the same members, nearly always.
      for payload in Dictionary(grouping: events.map(\.payload), by: \.count).values.map({ $0[0] })
      {
        guard case .object(let members) = try JSON(parsing: payload),
          case .array(let required) = schema["required"]
        else {
          mistakes.insert("\(name) is no object")
          continue
        }
        for member in members {
          let described = schema["properties"]?[member.key]
          if (described?["format"] ?? described?["type"])?.text != typeName(member.value) {
            mistakes.insert("\(name) has \(member.key): \(typeName(member.value))")
          }
        }
        for key in Set(required.compactMap(\.text)).subtracting(members.map(\.key)) {
          mistakes.insert("\(name) lacks \(key)")
        }
      }
    }
    #expect(mistakes == [])
  }

  @Test func manualHasARowForEachEvent() throws {
    let page = URL(filePath: Repository.path("docs/reference/system-events.md"))
    let lines = Set(try String(contentsOf: page, encoding: .utf8).components(separatedBy: "\n"))
    #expect(RuntimeCatalog.entries.keys.sorted() == RuntimeEvents.names)
    let rows = RuntimeCatalog.entries.map { name, entry in
      "| `\(name)` | \(entry.description) | \(entry.members.joined(separator: ", ")) |"
    }
    #expect(rows.filter { !lines.contains($0) } == [])
  }
}
