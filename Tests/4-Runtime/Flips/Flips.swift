import Foundation
import Glibc
import Journal
import NIOPosix
import Node
import StateMachine
import Storage
import Units

/// Flips bytes in the files of a node's directory, one at a time, and then opens the directory as a
/// starting node does. The node must have the right data, or refuse to start and name the place of
/// the damage.
///
///     flips [count] [seed] [directory]
///
/// All classes of files are covered. Three quarters of the offsets avoid bytes that are zero. The
/// program prints the outcomes of each class, and exits with 1 if an answer was wrong.
@main
struct Flips {
  static func main() async throws {
    let arguments = Array(CommandLine.arguments.dropFirst())
    let count = arguments.first.flatMap { Int($0) } ?? 200
    let seed = arguments.dropFirst().first.flatMap { UInt64($0) } ?? 1
    // Files are copied for each flip, and syncs are not tested, so a directory in memory is enough.
    let index = arguments.dropFirst(2).first ?? "/dev/shm"
    let base = index + "/flips-\(getpid())"
    try FileManager.default.createDirectory(atPath: base, withIntermediateDirectories: true)
    defer { Files.remove(base) }
    let golden = try await Golden.make(in: base)
    let began = ContinuousClock.now
    let workers = 2
    var report = Report()
    try await withThrowingTaskGroup(of: Report.self) { group in
      for worker in 0..<workers {
        group.addTask {
          let share = count / workers + (worker < count % workers ? 1 : 0)
          return try await Flipper(
            golden: golden, work: base + "/work\(worker)",
            random: SeededGenerator(seed: seed &* 1_000 &+ UInt64(worker))
          ).run(share)
        }
      }
      for try await part in group { report.add(part) }
    }
    let duration = (ContinuousClock.now - began) / .seconds(1)
    print("flips, seed \(seed): \(count) in \(Int(duration)) s\n\(report.text)")
    if !report.wrong.isEmpty { exit(1) }
  }
}

/// The outcomes for each class of file.
struct Report: Sendable {
  var rows: [String: [String: Int]] = [:]
  var wrong: [String] = []
  /// The first error of each class and verdict, from nodes that did not start or that stopped.
  var reasons: [String: String] = [:]

  mutating func add(_ other: Report) {
    reasons.merge(other.reasons) { first, _ in first }
    for (kind, verdicts) in other.rows { rows[kind, default: [:]].merge(verdicts) { $0 + $1 } }
    wrong += other.wrong
  }

  var text: String {
    let lines = rows.sorted { $0.key < $1.key }.map { kind, verdicts in
      let all = verdicts.values.reduce(0, +)
      let what = verdicts.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
      return "  \(kind.padding(toLength: 14, withPad: " ", startingAt: 0))\(all): "
        + what.joined(separator: ", ")
    }
    let sentences = reasons.sorted { $0.key < $1.key }.map { "  \($0.key): \($0.value)" }
    return (lines + sentences + wrong.prefix(20).map { "  WRONG \($0)" }).joined(separator: "\n")
  }
}

struct Flipper {
  let golden: Golden
  let work: String
  var random: SeededGenerator

  init(golden: Golden, work: String, random: SeededGenerator) {
    self.golden = golden
    self.work = work
    self.random = random
  }

  func run(_ count: Int) async throws -> Report {
    var flipper = self
    return try await flipper.flipAll(count)
  }

  private mutating func flipAll(_ count: Int) async throws -> Report {
    let targets = try Files.targets(in: golden.directory)
    let kinds = Set(targets.map(\.kind)).sorted()
    var report = Report()
    for number in 0..<count {
      // Takes each class in turn, so that small files are covered too. A third of the flips go to
      // segments and tables instead, which hold most of the data.
      let drawn = kinds[number % kinds.count]
      let kind = random.below(3) == 0 ? ["segment", "table"][Int(random.below(2))] : drawn
      let some = targets.filter { $0.kind == kind }
      let target = some[Int(random.below(UInt64(some.count)))]
      Files.remove(work)
      try Files.copy(golden.directory, to: work)
      var bytes = try Files.read(work + "/" + target.path)
      let offset = drawOffset(bytes)
      bytes[offset] ^= UInt8(1 + random.below(255))
      try Files.write(bytes, to: work + "/" + target.path)
      var verdict = await openAndCompare()
      // A start does not read a snapshot that is only partly received. Resuming its transfer does.
      if kind == "snapshot", verdict.outcome == "right" {
        verdict = try golden.partial.resumeTransfer(in: work)
      }
      report.rows[kind, default: [:]][verdict.outcome, default: 0] += 1
      if verdict.outcome == "wrong" {
        report.wrong.append("\(target.path) at \(offset): \(verdict.reason)")
      } else if !verdict.reason.isEmpty, report.reasons["\(kind), \(verdict.outcome)"] == nil {
        report.reasons["\(kind), \(verdict.outcome)"] = verdict.reason
      }
    }
    Files.remove(work)
    return report
  }

  private mutating func drawOffset(_ bytes: Bytes) -> Int {
    var offset = Int(random.below(UInt64(bytes.count)))
    guard random.below(4) > 0 else { return offset }
    for _ in 0..<200 where bytes[offset] == 0 { offset = Int(random.below(UInt64(bytes.count))) }
    return offset
  }

  private func openAndCompare() async -> (outcome: String, reason: String) {
    let node: OfflineNode
    do {
      node = try await OfflineNode.open(Golden.options(work), incarnation: Incarnation(77))
    } catch {
      // The error must name the file that is damaged.
      let isPlaced = error.description.contains(work)
      return isPlaced
        ? ("does not start", error.description) : ("wrong", "no place in: \(error.description)")
    }
    defer { node.close() }
    let wanted = golden.contents
    if node.identity.incarnation == Incarnation(77) {
      // The node started anew under a new incarnation, so others treat it as a new member. It must
      // not have kept any data.
      return node.last == .zero && node.machine.index == .zero
        ? ("begins anew", "") : ("wrong", "a new incarnation over old data")
    }
    let found: Contents
    do { found = try await Contents(of: node) } catch {
      // The damage is found only when the data is read. A node's process ends at that point.
      let isPlaced = "\(error)".contains(work)
      return isPlaced ? ("stops when read", "\(error)") : ("wrong", "no place in: \(error)")
    }
    return compare(found, wanted)
  }

  private func compare(_ found: Contents, _ wanted: Contents) -> (outcome: String, reason: String) {
    guard found.identity == wanted.identity else { return ("wrong", "another identity") }
    guard found.hardState == wanted.hardState else {
      return ("wrong", "term and vote are \(found.hardState), were \(wanted.hardState)")
    }
    guard found.last == wanted.last else {
      return ("wrong", "the log ends at \(found.last), and did at \(wanted.last)")
    }
    for (index, entry) in found.entries where wanted.entries[index].map({ $0 != entry }) ?? false {
      return ("wrong", "entry \(index) is another")
    }
    guard found.damaged.isEmpty else {
      return found.applied < found.damaged[0] ? ("fetches bodies", "") : ("wrong", "passed damage")
    }
    guard found.digest == wanted.digest else { return ("wrong", "another digest") }
    var (rows, others) = (found.rows, wanted.rows)
    rows[[0]] = nil
    others[[0]] = nil
    return rows == others ? ("right", "") : ("wrong", "\(rows.count) rows, others than they were")
  }
}
