package import Definitions
import Messages
package import Units

/// A change of a job's own name, or of the name of a job that its steps run.
package struct JobRename: Hashable, Sendable {
  /// Records with a lower id have the old name. It is `none` if the job of a step was renamed.
  var id: RecordID
  /// The first version that has the new name.
  var version: UInt64
  var old: String
  package var new: String

  static func write(_ renames: [JobRename], to record: inout RecordWriter) {
    record.number(renames.count)
    for rename in renames {
      record.id(rename.id)
      record.number(rename.version)
      for name in [rename.old, rename.new] { record.text(name) }
    }
  }

  static func read(from record: inout RecordReader) -> [JobRename] {
    (0..<record.items()).map { _ in
      JobRename(id: record.id(), version: record.number(), old: record.text(), new: record.text())
    }
  }
}

extension JobDefinition {
  /// Returns the definition of version `number` with the names that were changed after that version.
  /// - Parameter successor: the last name of a step's job, if that was renamed.
  package func following(
    _ renames: [JobRename], after number: UInt64, successor: (String) -> String? = { _ in nil }
  ) -> JobDefinition {
    var (result, job, later) = (self, message, renames.filter { $0.version > number })
    for rename in later where rename.id != .none {
      (result.name, job.name) = (rename.new, rename.new)
      // An import ignores a record with another job's name, and would take the job for a copy.
      let marks = [rename.old, rename.new].map { Bytes("@job=\(Self.importHash($0))".utf8) }
      let record = Bytes(job.importRecord.utf8).replacing(marks[0], with: marks[1])
      job.importRecord = String(decoding: record, as: UTF8.self)
    }
    for (index, step) in job.steps.enumerated() where step.runsJob {
      let followed = later.reduce(step.jobName) { $0 == $1.old ? $1.new : $0 }
      let name = successor(step.jobName) ?? followed
      if name != step.jobName { job.steps[index].job = name == step.name ? "" : name }
    }
    if job != message { result.resource = job.encoded() }
    return result
  }

  /// Returns the short hash that stands for a text in `Job.import_record`.
  package static func importHash(_ text: String) -> String {
    let digits = String(ContentHash(of: Bytes(text.utf8)).words.a, radix: 16)
    return String(repeating: "0", count: 8 - digits.count) + digits
  }

  func hasStep(running job: String) -> Bool { steps.contains { $0.runsJob && $0.jobName == job } }
}

/// Resolves the job names in stored records, which a rename does not rewrite (decision 0084).
package struct RenamedJobs: Sendable {
  /// The last rename of each job, including deleted jobs.
  package private(set) var latest: [RecordID: JobRename] = [:]
  private var former: [String: [(job: RecordID, records: Range<RecordID>)]] = [:]

  mutating func add(_ rename: JobRename, of job: RecordID) {
    guard rename.id != .none else { return }
    former[rename.old, default: []].append((job, (latest[job]?.id ?? job)..<rename.id))
    latest[job] = rename
  }

  mutating func remove(_ job: RecordID) {
    latest[job] = nil
    former = former.mapValues { $0.filter { $0.job != job } }.filter { !$0.value.isEmpty }
  }

  func jobs(formerlyNamed name: String) -> [RecordID] { former[name]?.map(\.job).sorted() ?? [] }

  /// Returns the job that had the name when the record was created, if it has been renamed since.
  func job(named name: String, in record: RecordID) -> RecordID? {
    former[name]?.first { $0.records.contains(record) }?.job
  }

  package func current(_ name: String, in record: RecordID) -> String {
    job(named: name, in: record).flatMap { latest[$0]?.new } ?? name
  }

  /// Returns the current name of the first job that gave up `name` after a record was created.
  package func successor(of name: String, since record: RecordID) -> String? {
    let ends = former[name, default: []].map { (id: $0.records.upperBound, job: $0.job) }
    return ends.filter { $0.id >= record }.min { $0.id < $1.id }.flatMap { latest[$0.job]?.new }
  }

  /// Returns the archived members of a run with the current names of their jobs.
  package func current(_ members: [FlowMember], in run: RecordID) -> [FlowMember] {
    guard !latest.isEmpty else { return members }
    return members.map { old in
      var (member, id) = (old, max(old.execution, run))
      (member.job, member.inner) = (current(old.job, in: id), current(old.inner, in: id))
      if old.kind == .children, member.job != old.job,
        var request = try? EnqueueRequest(decoding: old.input)
      {
        request.job = member.job
        member.input = request.encoded()
      }
      return member
    }
  }
}
