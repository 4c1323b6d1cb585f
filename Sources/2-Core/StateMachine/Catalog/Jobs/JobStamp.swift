public import Units

/// A reference to a job in a request or a record.
public enum JobReference: Hashable, Sendable {
  case nameOrID(String)
  case id(RecordID)
}

/// Identifies one version of a job's definition. A compiled schema stays valid while the stamp is
/// unchanged.
public struct JobStamp: Hashable, Sendable {
  public var job: RecordID
  public var number: UInt64
}

extension StateMachine {
  /// Every enqueue calls this. From another module, each access to the table of jobs would allocate.
  @inline(__always)
  public func stamp(of job: JobReference) -> JobStamp? {
    let slot: Int32? =
      switch job {
      case .nameOrID(let text): jobs.slot(nameOrID: text)
      case .id(let id): jobs.slot(of: id)
      }
    guard let slot, jobs[job: slot].deletion == .none || jobs[job: slot].live > 0 else {
      return nil
    }
    return JobStamp(job: jobs[job: slot].id, number: jobs[job: slot].number)
  }
}
