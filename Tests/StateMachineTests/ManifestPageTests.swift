import Foundation
import StateMachine
import Testing
import Units

/// The reference in docs/guides/modules.md must match `ManifestPart`.
/// `CARILLON_WRITE_PAGES=1 swift test --filter ManifestPageTests` writes it anew.
@Suite struct ManifestPageTests {
  private static let page = URL(
    filePath: #filePath.replacing(
      "/Tests/StateMachineTests/ManifestPageTests.swift", with: "/docs/guides/modules.md"))
  private static let begin = "<!-- the keys, from the table that checks them -->\n"
  private static let end = "<!-- end of the keys -->\n"

  @Test func manualDescribesEachKeyAsItIsChecked() throws {
    let text = try String(contentsOf: Self.page, encoding: .utf8)
    let start = try #require(text.range(of: Self.begin)).upperBound
    let end = try #require(text.range(of: Self.end)).lowerBound
    let wanted = Self.reference
    if ProcessInfo.processInfo.environment["CARILLON_WRITE_PAGES"] != nil {
      let written = text[..<start] + wanted + text[end...]
      try String(written).write(to: Self.page, atomically: true, encoding: .utf8)
    } else {
      #expect(text[start..<end] == wanted)
    }
  }

  private static var reference: String {
    let titles: [(ManifestPart, String)] = [
      (.module, "The module"), (.handler, "A job: an item of `capabilities.jobs.handlers`"),
      (.listener, "A listener: an item of `capabilities.events.listeners`"),
      (.emitter, "An event that it publishes: an item of `capabilities.events.emitters`"),
      (.route, "A route: an item of `capabilities.routes`"),
      (.dedup, "Repeats: `dedup` of a route"),
      (.schedule, "A schedule: an item of `schedules`"),
      (.window, "A window: an item of `exclusions`"),
      (.retry, "Waits between attempts: `retry` of a job or a listener"),
      (.retention, "History: `retention` of a job or a listener"),
      (.retentionRule, "A rule: `completed`, `failed` or `cancelled` of `retention`"),
      (.resources, "Limits: `resources` of a job or a listener"),
      (.placement, "Hosts: `placement` of a job or a listener"),
      (.step, "A step: an item of `steps`"),
      (.target, "Several hosts: `target` of a job or a listener"),
      (.rate, "Starts: `rate` of a job or a listener"),
      (.claim, "A claim: an item of `pools`"),
      (.deduplication, "Duplicates: `deduplication` of a job or a listener"),
      (.approval, "Approval: `approval` of a job or a listener"),
      (.secret, "A secret: an item of `secrets`"),
      (.logs, "Logs: `logs` of a job or a listener"),
      (.masking, "Masking: `masking` of a job or a listener"),
      (.notify, "Notices: `notify` of a job or a listener"),
      (.indexedLabel, "An indexed label: an item of `indexedLabels`"),
    ]
    return titles.map { part, title in
      let rows = part.keys.map { key in
        let defaultValue = key.defaultValue.isEmpty ? "required" : key.defaultValue
        return "| `\(key.name)` | \(words(key.value)) | \(defaultValue) | \(key.meaning) |\n"
      }
      return "\n### \(title)\n\n| key | value | without it | |\n| --- | --- | --- | --- |\n"
        + rows.joined()
    }.joined() + "\n"
  }

  private static func words(_ value: ManifestKey.Value) -> String {
    switch value {
    case .text(let maximum): "text, up to \(maximum) bytes"
    case .number(let range): "\(range.lowerBound) to \(range.upperBound)"
    case .duration(let maximum): "a span, up to \(maximum)"
    case .size: "bytes, or a size: `100KiB`"
    case .flag: "`true` or `false`"
    case .json(let maximum): "any JSON, up to \(ByteCount(UInt64(maximum)))"
    case .choice(let words): words.map { "`\($0)`" }.joined(separator: ", ")
    case .choices(let all): "a list of " + words(.choice(all))
    case .numbers(let range): "a list of numbers from \(range.lowerBound) to \(range.upperBound)"
    case .texts: "a list of texts"
    case .time: "a time: `2027-03-01T08:00:00+01:00`"
    case .interval: "a number with `s`, `m`, `h`, `d`, `w`, `mo` or `y`"
    case .labels: "an object of texts"
    case .pointers(let max): "a list of up to \(max) JSON pointers"
    case .object: "an object"
    case .list: "a list"
    }
  }
}
