import Foundation
import Raft
import RaftScripts
import TestKit
import Testing
import Units

/// The core's text interface, which takes commands as JSON lines (docs/internals/histories.md).
/// CARILLON_REWRITE=1 writes the output files of the example.
@Suite struct JSONScriptTests {
  static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(
    path: "JSONScripts")

  static func read(_ name: String) throws -> String {
    try String(contentsOf: folder.appending(path: name), encoding: .utf8)
  }

  static func run(_ text: String, traces: Bool) throws -> String {
    var script = JSONScript(traces: traces)
    var output = ""
    for line in text.split(separator: "\n") {
      for line in try script.run(String(line)) { output += line + "\n" }
    }
    return output
  }

  @Test(arguments: [("core.out.jsonl", false), ("core.trace.jsonl", true)])
  func exampleOutputMatchesFiles(_ name: String, _ traces: Bool) throws {
    let output = try JSONScriptTests.run(try JSONScriptTests.read("core.jsonl"), traces: traces)
    if ProcessInfo.processInfo.environment["CARILLON_REWRITE"] != nil {
      try output.write(
        to: JSONScriptTests.folder.appending(path: name), atomically: false, encoding: .utf8)
    }
    #expect(try JSONScriptTests.read(name) == output)
    #expect(
      try JSONScriptTests.run(try JSONScriptTests.read("core.jsonl"), traces: traces) == output)
  }

  /// docs/internals/histories.md quotes lines of the example, which must be in its files.
  @Test func documentationQuotesExample() throws {
    let page = try String(
      contentsOfFile: Repository.path("docs/internals/histories.md"), encoding: .utf8)
    let files = try ["core.jsonl", "core.out.jsonl", "core.trace.jsonl"].map(JSONScriptTests.read)
    let known = Set(files.flatMap { $0.split(separator: "\n").map(String.init) })
    // The page also shows lines of a history, which begin with "type".
    let shown = page.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
      .filter { $0.hasPrefix("{\"") && !$0.hasPrefix("{\"type\"") }
    #expect(shown.count > 8)
    for line in shown where !known.contains(line) {
      Issue.record("no line of the example: \(line)")
    }
  }

  @Test(arguments: [
    (#"x"#, "line 2: invalid JSON at column 1: expected a value, found 'x'"),
    (#"[]"#, #"line 2: a command must be an object with a member "do""#),
    (#"{"do":1}"#, #"line 2: a command must be an object with a member "do""#),
    (#"{"do":"propose"}"#, "line 2: 'propose' requires the field 'node'"),
    (
      #"{"do":"propose","nod":1}"#,
      "line 2: 'propose' has no field 'nod'; its fields are node, count, size"
    ),
    (#"{"do":"start","node":1}"#, "line 2: 'start' has no field 'node'"),
    (#"{"do":"read","node":"1"}"#, "line 2: 'node' of 'read' must be a whole number up to "),
    (#"{"do":"read","node":-1}"#, "line 2: 'node' of 'read' must be a whole number up to "),
    (#"{"do":"read","node":9}"#, "line 2: cannot 'read': no such node"),
    (#"{"do":"read","node":1}"#, "line 2: cannot 'read': n1 is down"),
    (#"{"do":"add","voters":3}"#, "line 2: nodes were already added: use 'add' only once"),
    (#"{"do":"campaign","node":9}"#, "line 2: cannot 'campaign': no such node"),
    (#"{"do":"deliver","place":4}"#, "line 2: message 4 is not in flight"),
    (#"{"do":"limit","name":"x","value":1}"#, "line 2: 'name' of 'limit' must be one of append"),
    (
      #"{"do":"log","node":1,"terms":[1,3,2]}"#,
      "line 2: a log can only be set once, on a voter"
    ),
    (#"{"do":"damage","node":1,"entries":[1]}"#, "line 2: only a node that is down can be damaged"),
    (#"{"do":"fly"}"#, "line 2: unknown command 'fly': use one of add, limit, "),
  ])
  func invalidLineIsRejectedWithoutEffect(_ line: String, _ words: String) throws {
    var script = JSONScript()
    _ = try script.run(#"{"do":"add","voters":3}"#)
    do throws(JSONScript.Failure) {
      _ = try script.run(line)
      Issue.record("accepted: \(line)")
    } catch { #expect(error.description.hasPrefix(words), "\(error)") }
    // The refused line changed nothing.
    #expect(try script.run(#"{"do":"status"}"#).count == 3)
  }

  @Test func clusterWithoutVotersIsRejected() throws {
    var script = JSONScript()
    do throws(JSONScript.Failure) {
      _ = try script.run(#"{"do":"add","voters":0}"#)
      Issue.record("accepted")
    } catch {
      #expect(
        error.description == "line 1: a cluster must have 1 to 15 voters and at most 15 non-members"
      )
    }
    // The refused line changed nothing.
    #expect(try script.run(#"{"do":"add","voters":1}"#).isEmpty)
  }

  /// The core executes or refuses any command in any order, and never traps.
  @Test(arguments: UInt64(1)...40) func randomCommandsNeverTrap(_ seed: UInt64) throws {
    var generator = SeededGenerator(seed: seed)
    func pick(_ count: UInt64) -> UInt64 { generator.below(count) }
    var script = JSONScript(traces: seed % 2 == 0)
    _ = try script.run(#"{"do":"add","voters":\#(1 + pick(5)),"strangers":2}"#)
    if pick(3) == 0 { _ = try? script.run(#"{"do":"log","node":1,"terms":[1,1,2]}"#) }
    if pick(3) == 0 { _ = try? script.run(#"{"do":"term","node":2,"term":7}"#) }
    _ = try script.run(#"{"do":"start"}"#)
    var done = 0
    for _ in 0..<300 {
      let node = 1 + pick(7)
      let other = 1 + pick(7)
      let line =
        switch pick(24) {
        case 0: #"{"do":"campaign","node":\#(node)}"#
        case 1: #"{"do":"timeout","node":\#(node)}"#
        case 2: #"{"do":"propose","node":\#(node),"count":\#(pick(5)),"size":\#(pick(3))}"#
        case 3: #"{"do":"read","node":\#(node)}"#
        case 4:
          #"{"do":"change","node":\#(node),"voters":[1,\#(other)],"learners":[\#(node)]}"#
        case 5: #"{"do":"change","node":\#(node),"voters":[1,2],"promoted":[\#(other)]}"#
        case 6: #"{"do":"transfer","node":\#(node),"to":\#(other)}"#
        case 7: #"{"do":"suspect","node":\#(node),"of":\#(other)}"#
        case 8: #"{"do":"hold","node":\#(node)}"#
        case 9: #"{"do":"durable","node":\#(node)}"#
        case 10: #"{"do":"durable","node":\#(node),"count":1}"#
        case 11: #"{"do":"compact","node":\#(node),"index":\#(pick(12))}"#
        case 12: #"{"do":"snapshot","from":\#(node),"to":\#(other)}"#
        case 13: #"{"do":"crash","node":\#(node),"keep":\#(pick(4))}"#
        case 14: #"{"do":"restart","node":\#(node)}"#
        case 15: #"{"do":"cut","from":\#(node),"to":\#(other)}"#
        case 16: #"{"do":"heal"}"#
        case 17: #"{"do":"duplicate","place":\#(pick(4))}"#
        case 18: #"{"do":"drop","place":\#(pick(4))}"#
        case 19: #"{"do":"damage","node":\#(node),"entries":[\#(1 + pick(8))]}"#
        case 20: #"{"do":"repair","node":\#(node),"entries":[\#(1 + pick(8))]}"#
        case 21: #"{"do":"deliver","place":\#(pick(6))}"#
        default: #"{"do":"wait","milliseconds":\#(1 + pick(400))}"#
        }
      if (try? script.run(line)) != nil { done += 1 }
    }
    #expect(done > 50)
  }
}
