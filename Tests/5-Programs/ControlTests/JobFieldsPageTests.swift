import Foundation
import MessageSchema
import Messages
import TestKit
import Testing
import Units

@testable import Control
@testable import Definitions
@testable import StateMachine

/// Generates docs/reference/job-fields.md from `proto/`, the tables of fields and the flags, and checks
/// that the committed page is current.
@Suite struct JobFieldsPageTests {
  private static let command =
    "CARILLON_WRITE_PAGES=1 tools/test ControlTests JobFieldsPageTests"

  @Test func pageOfTheManualIsCurrent() throws {
    let file = URL(filePath: Repository.path("docs/reference/job-fields.md"))
    if ProcessInfo.processInfo.environment["CARILLON_WRITE_PAGES"] != nil {
      try Self.page.write(to: file, atomically: true, encoding: .utf8)
    }
    let isCurrent = try String(contentsOf: file, encoding: .utf8) == Self.page
    #expect(isCurrent, "the page is stale; run: \(Self.command)")
  }

  @Test func jobFilesAcceptEveryKeyOfAManifest() {
    let parts: [ManifestPart: String] = [
      .handler: Job.typeName, .schedule: Schedule.typeName, .step: FlowStep.typeName,
      .resources: ResourceLimits.typeName, .window: ExclusionWindow.typeName,
    ]
    for (part, name) in parts {
      let type = Control.MessageType(named: name)
      for key in part.keys.map(\.name) where key != "schedules" {
        let short = JobKeys.paths[name]?[key].flatMap { type[$0] }
        #expect(short != nil || type.fields.contains { $0.jsonName == key }, "\(part).\(key)")
      }
    }
  }

  private static let introduction = """
    # Job fields

    <!-- Generated; do not edit. To update this page, run: \(command) -->

    This page lists every field of a job and of a schedule, followed by the other keys of a
    [module's manifest](../guides/modules.md).

    - **API name** is the path in gRPC messages and update masks. REST and job files use the same names in camel case.
    - **Manifest key** is the key in `module.json`. A dot leads into a nested object.
    - **Flag** is the flag of `clusterctl job create` and `job update`, or of `schedule create` and `schedule update`.
    - **Value** is the form and range that a manifest accepts.
    """

  private static let fieldColumns = [
    "API name", "Manifest key", "Flag", "Value", "Default", "Description",
  ]

  private static var page: String {
    var blocks = [introduction, "## Jobs"]
    blocks.append("In a manifest, a job is an item of `capabilities.jobs.handlers`.")
    for group in FieldGroup.allCases {
      let rows = FieldInfo.job.filter { $0.group == group }.map(row(ofJob:))
      if !rows.isEmpty { blocks += ["### \(group.title)", table(fieldColumns, rows)] }
    }
    blocks += [
      "## Schedules",
      "In a manifest or a job file, a schedule is an item of its job's `schedules`. In the API, the "
        + "field `job` (the flag `--job`) names its job.",
      table(fieldColumns, ManifestPart.schedule.keys.map(row(ofSchedule:))),
      "## Other manifest keys",
    ]
    blocks += ManifestPart.allCases.flatMap(section)
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private static func row(ofJob info: FieldInfo) -> [String] {
    let manifest = FieldTable.job.fields.first { $0.path == info.path }?.manifest
    let key = manifest?.key ?? ManifestPart.handler.keys.first { $0.name == info.path }
    // Some fields are set through the flag of the message that contains them.
    let flagPath = info.isEditable ? info.path : info.path.topLevelField
    let isSwitch = info.field.kind == .bool
    let isOff = isSwitch && info.field.options.group == nil
    return [
      code(info.path), code(((manifest?.objects ?? []) + [key?.name ?? ""]).joined(separator: ".")),
      flags(JobOptions.rows.filter { $0.path == flagPath }, isSwitch: isSwitch),
      key.map { words($0.value) } ?? "", info.defaultText ?? (isOff ? "false" : "none"),
      ([info.summary] + info.details).joined(separator: " "),
    ]
  }

  private static func row(ofSchedule key: ManifestKey) -> [String] {
    let field = FieldTable.schedule.fields.first { $0.manifest?.key.name == key.name }
    let path = field?.path ?? (key.name == "anchorTime" ? "interval.anchor_time" : key.name)
    let rows = ScheduleOptions.rows.filter { [path, path + ".every"].contains($0.path) }
    return [
      code(path), code(key.name), flags(rows, isSwitch: key.value == .flag), words(key.value),
      key.defaultValue, key.meaning,
    ]
  }

  /// Lists the keys of an object, except those that the tables of jobs and schedules have.
  private static func section(_ part: ManifestPart) -> [String] {
    guard let title = title(of: part) else { return [] }
    let jobKeys = FieldTable.job.manifestKeys(in: []).map(\.name)
    var (keys, notes) = (part.keys, [String]())
    if part == .handler { keys.removeAll { $0.name == "name" } }
    if part == .handler || part == .listener {
      let lacking = jobKeys.filter { name in !keys.contains { $0.name == name } }.map(code)
      let exceptions = lacking.isEmpty ? "" : ", except " + lacking.joined(separator: ", ")
      notes = ["This object also has all [keys of a job](#jobs)\(exceptions)."]
      keys.removeAll { jobKeys.contains($0.name) }
    }
    let rows = keys.map { key -> [String] in
      let defaultValue = key.defaultValue.isEmpty ? "required" : key.defaultValue
      return [code(key.name), words(key.value), defaultValue, key.meaning]
    }
    return ["### \(title)"] + notes + [table(["Key", "Value", "Default", "Description"], rows)]
  }

  private static func title(of part: ManifestPart) -> String? {
    switch part {
    case .module: "The module"
    case .handler: "A job: an item of `capabilities.jobs.handlers`"
    case .listener: "A listener: an item of `capabilities.events.listeners`"
    case .emitter: "A published event: an item of `capabilities.events.emitters`"
    case .route: "A route: an item of `capabilities.routes`"
    case .dedup: "Repeated calls: `dedup` of a route"
    case .window: "A time window: an item of `exclusions`"
    case .step: "A step: an item of `steps`"
    case .claim: "A pool claim: an item of `pools`"
    case .secret: "A secret: an item of `secrets`"
    case .indexedLabel: "An indexed label: an item of `indexedLabels`"
    // The titles above spell out these three, and the tables of jobs and schedules have the rest.
    case .capabilities, .jobs, .events, .schedule, .resources, .retry, .retention, .retentionRule,
      .placement, .masking, .notify, .target, .logs, .rate, .deduplication, .approval:
      nil
    }
  }

  private static func flags(_ rows: [FlagRow], isSwitch: Bool) -> String {
    rows.map { code((isSwitch ? "--[no-]" : "--") + $0.flag) }.joined(separator: ", ")
  }

  private static func code(_ text: String) -> String { text.isEmpty ? "" : "`\(text)`" }

  private static func table(_ columns: [String], _ rows: [[String]]) -> String {
    let lines: [[String]] = [columns, columns.map { _ in "---" }] + rows
    return lines.map { cells -> String in
      "| " + cells.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
    }.joined(separator: "\n")
  }

  private static func words(_ value: ManifestKey.Value) -> String {
    switch value {
    case .text(let maximum): "a string of up to \(maximum) bytes"
    case .number(let range): "\(range.lowerBound) to \(range.upperBound)"
    case .numberOrPercent(let range): words(.number(range)) + ", or a percentage such as `\"25%\"`"
    case .duration(let maximum): "a duration of up to \(maximum.exactText)"
    case .size: "a number of bytes, or a size such as `100KiB`"
    case .flag: "`true` or `false`"
    case .json(let maximum): "JSON of up to \(ByteCount(UInt64(maximum)))"
    case .choice(let words): words.map(code).joined(separator: ", ")
    case .choices(let all): "a list of " + words(.choice(all))
    case .numbers(let range): "a list of numbers from \(range.lowerBound) to \(range.upperBound)"
    case .texts: "a list of strings"
    case .time: "a time such as `2027-03-01T08:00:00+01:00`"
    case .interval: "a number followed by `s`, `m`, `h`, `d`, `w`, `mo` or `y`"
    case .labels: "an object of strings"
    case .pointers(let max): "a list of up to \(max) JSON pointers"
    case .object: "an object"
    case .list: "a list"
    }
  }
}
