import Definitions
package import Messages
package import Units

/// The result of judging a job's health. Apply only compares it with the alerts that are already open.
package struct JobDiagnosis: Hashable, Sendable {
  package struct Alert: Hashable, Sendable {
    /// Describes the problem, and names its incident.
    var notification: JobNotice
    /// The live execution that has the problem.
    var run: RunReference?

    package init(_ notification: JobNotice, run: RunReference?) {
      (self.notification, self.run) = (notification, run)
    }
  }

  /// The problems that recipients are notified of, most urgent first.
  package var alerts: [Alert] = []
  /// Whether any problem is due, even one that is left out of `alerts`.
  package var hasProblems = false
  /// The kinds of the alerts that must not end yet.
  package var lasting: [NotifyPolicy.Kind] = []
  /// A run that ends the job's failure by staying up.
  package var revival: RunReference?
  /// How long a run may take, or nil if there is no limit.
  package var runLimit: TimeSpan?
  /// When the next problem becomes due, unless something changes.
  package var nextProblem = Instant.distantFuture

  package init() {}
}

/// The leader's answers to `HealthReview`s, oldest first.
package struct RecordHealthCommand: Sendable {
  package var items: [(job: RecordID, review: UInt64, diagnosis: JobDiagnosis)] = []

  package init() {}

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(items.count)
    for (job, review, diagnosis) in items {
      record.id(job)
      record.number(review)
      record.number(diagnosis.alerts.count)
      for alert in diagnosis.alerts {
        record.blob(alert.notification.encoded())
        record.optional(alert.run) { $0.write(to: &$1) }
      }
      record.flag(diagnosis.hasProblems)
      record.numbers(diagnosis.lasting.map { UInt64($0.rawValue) })
      record.optional(diagnosis.revival) { $0.write(to: &$1) }
      record.optional(diagnosis.runLimit) { $1.duration($0) }
      record.time(diagnosis.nextProblem)
    }
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    for _ in 0..<record.items() {
      let (job, review) = (record.id(), record.number())
      var diagnosis = JobDiagnosis()
      for _ in 0..<record.items() {
        guard let notification = try? JobNotice(decoding: record.blob()) else { return nil }
        diagnosis.alerts.append(.init(notification, run: record.optional(RunReference.init)))
      }
      diagnosis.hasProblems = record.flag()
      diagnosis.lasting = record.numbers().map { NotifyPolicy.Kind(rawValue: Int32(clamping: $0)) }
      diagnosis.revival = record.optional(RunReference.init)
      diagnosis.runLimit = record.optional { $0.duration() }
      diagnosis.nextProblem = record.time()
      items.append((job, review, diagnosis))
    }
    if record.isDamaged { return nil }
  }
}
