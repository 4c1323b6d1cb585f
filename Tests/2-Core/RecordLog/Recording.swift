import Queries
import ReleasedLog
import StateMachine
import Units

/// Applies a log from its first entry on, and records the results of each entry.
struct Recording {
  private(set) var machine = StateMachine()
  private(set) var log = ReleasedLog()
  private(set) var output = ApplyOutput(wantsAnswers: true)
  private(set) var coverage = Coverage()

  /// - Parameter batch: nil for an entry without commands.
  mutating func apply(index: LogIndex, term: Term, batch: Bytes?) {
    output.removeAll()
    let operations = machine.operations.running
    if let batch {
      machine.apply(index: index, term: term, batch: batch, into: &output)
      precondition(output.unknown == nil, "entry \(index) is beyond this build")
    } else {
      machine.advance(index: index, term: term)
    }
    let kinds = ReleasedLog.kinds(in: batch)
    coverage.add(kinds, output, operations: operations, machine)
    log.entries.append(
      ReleasedLog.Entry(
        index: index, term: term, commands: Recording.text(kinds), batch: batch,
        digest: machine.digest,
        outcomes: OutcomeRecord.hash(output.outcomes, of: kinds, at: machine.version)))
  }

  /// `createJob, enqueue ×3`
  private static func text(_ kinds: [CommandKind]) -> String {
    var groups: [(kind: CommandKind, count: Int)] = []
    for kind in kinds {
      if groups.last?.kind == kind {
        groups[groups.count - 1].count += 1
      } else {
        groups.append((kind, 1))
      }
    }
    return groups.map { $0.count == 1 ? "\($0.kind)" : "\($0.kind) ×\($0.count)" }
      .joined(separator: ", ")
  }
}
