import Definitions
import Foundation
import Journal
import Raft
import ReleasedLog
import StateMachine
import Storage
import Units

/// Records the results of logs under this build, which the tests of later builds compare. It never
/// replaces a file, because a log that is recorded again pins the new build and not the release.
@main
struct RecordLog {
  private static let usage = """
    usage: record-log node DATA FILE
           record-log scripts RELEASE FOLDER [NAME...]
           record-log replay FILE...

      node     applies the log of a stopped node, which must still begin at entry 1
      scripts  applies the scripts of a release, or the named ones, and writes FOLDER/NAME.log
      replay   compares recorded logs with this build, and lists the kinds and refusals in them

    Record from a checkout of the release. A file that exists is never replaced.
    Exit status: 0 done, 1 a script or a replay did not go as expected, 64 usage, 65 a log cannot be
    read, 73 a file exists or cannot be written.
    """

  static func main() throws {
    let arguments = Array(CommandLine.arguments.dropFirst())
    switch arguments.first {
    case "node" where arguments.count == 3:
      refuseExisting(arguments[2])
      write(try read(arguments[1]), to: arguments[2])
    case "scripts" where arguments.count >= 3:
      record(release: arguments[1], into: arguments[2], names: arguments.dropFirst(3))
    case "replay" where arguments.count >= 2: replay(arguments.dropFirst())
    default: stop(64, usage)
    }
  }

  private static func record(release: String, into folder: String, names: ArraySlice<String>) {
    guard let all = Scripts.byRelease[release] else {
      let known = Scripts.byRelease.keys.sorted().joined(separator: ", ")
      stop(64, "release '\(release)' has no scripts; these have: \(known)")
    }
    for name in names where !all.contains(where: { $0.name == name }) {
      let known = all.map(\.name).joined(separator: ", ")
      stop(64, "release \(release) has no script '\(name)'; it has: \(known)")
    }
    let scripts = all.filter { names.isEmpty || names.contains($0.name) }
    for script in scripts { refuseExisting("\(folder)/\(script.name).log") }
    var unexpected: [String] = []
    for script in scripts {
      var leader = Leader()
      script.run(&leader)
      unexpected += leader.unexpected.map { "\(script.name) is not recorded: \($0)" }
      if leader.unexpected.isEmpty {
        write(leader.recording, to: "\(folder)/\(script.name).log")
      }
    }
    if !unexpected.isEmpty { stop(1, unexpected.joined(separator: "\n")) }
  }

  private static func replay(_ paths: ArraySlice<String>) {
    var coverage = Coverage()
    var differences: [String] = []
    for path in paths {
      do {
        let log = try ReleasedLog(Bytes(Data(contentsOf: URL(fileURLWithPath: path))))
        refuseEarlier(log.entries.lazy.compactMap(\.batch).first, in: path)
        differences += try log.replay(adding: &coverage).map { "\(path), \($0)" }
      } catch {
        stop(65, "\(path) cannot be replayed: \(error)")
      }
    }
    if !differences.isEmpty { stop(1, differences.joined(separator: "\n")) }
    for (version, counts) in coverage.versions.sorted(by: { $0.key < $1.key }) {
      let kinds = counts.accepted.keys.map { "\($0)" }.sorted()
      let refusals = counts.refusals.keys.sorted()
      print("machine version \(version):")
      print("  \(kinds.count) kinds accepted: \(kinds.joined(separator: " "))")
      print("  \(refusals.count) refusals: \(refusals.joined(separator: " "))")
      let records = counts.records.map { "\($0)" }.sorted()
      print("  \(records.count) kinds of records written: \(records.joined(separator: " "))")
      let events = counts.events.sorted()
      print("  \(events.count) runtime events: \(events.joined(separator: " "))")
    }
  }

  /// - Parameter batch: the first batch of a log.
  private static func refuseEarlier(_ batch: Bytes?, in path: String) {
    guard let batch, StateMachine().needsConversion(toApply: batch) else { return }
    stop(
      65,
      "\(path) begins before machine version \(StateMachine.oldestVersion), which is the oldest that "
        + "this build applies: use a checkout of the release that wrote it")
  }

  private static func refuseExisting(_ path: String) {
    guard FileManager.default.fileExists(atPath: path) else { return }
    stop(73, "\(path) exists and is not replaced: if its replay fails, correct apply instead")
  }

  private static func write(_ recording: Recording, to path: String) {
    let bytes = recording.log.encoded()
    do {
      try Data(bytes).write(to: URL(fileURLWithPath: path), options: .withoutOverwriting)
    } catch {
      stop(73, "\(path) cannot be written: \(error.localizedDescription)")
    }
    print(
      "\(path): \(recording.log.entries.count) entries, \(bytes.count) bytes, recorded by release "
        + "\(Release.version), which knows machine version \(StateMachine.newestVersion)")
    for (version, counts) in recording.coverage.versions.sorted(by: { $0.key < $1.key }) {
      print(
        "  machine version \(version): \(counts.accepted.values.reduce(0, +)) commands of "
          + "\(counts.accepted.count) kinds accepted, \(counts.refusals.count) different refusals")
    }
  }

  private static func stop(_ status: Int32, _ message: String) -> Never {
    FileHandle.standardError.write(Data("\(message)\n".utf8))
    exit(status)
  }

  private static func read(_ path: String) throws -> Recording {
    let directory = try DataDirectory(path: path, incarnation: Incarnation(1))
    let log = try directory.openLog()
    guard log.base.index == .zero else {
      stop(65, "the log begins after entry \(log.base.index): what came before is compacted")
    }
    var recording = Recording()
    var next = LogIndex(1)
    while next <= log.last.index {
      for entry in try log.read(from: next, through: log.last.index, maxBytes: 8 << 20) {
        let isCommand = entry.kind == EntryKind.command.rawValue
        if isCommand, !recording.machine.isFounded { refuseEarlier(entry.payload, in: path) }
        recording.apply(
          index: entry.index, term: entry.term, batch: isCommand ? entry.payload : nil)
        next = entry.index.next()
      }
    }
    return recording
  }
}
