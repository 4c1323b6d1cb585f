import Definitions
import Units

/// Passes the people who chose an execution's time or values on to all the work that it causes.
extension StateMachine {
  /// Only `approval.not_self` depends on indirect requesters, so other clusters do not pay for them.
  @inline(__always)
  var tracksAllRequesters: Bool {
    access.isOn && jobs.directory.hasNotSelfRule && version.follows(settled: .rightsFollowWork)
  }

  /// Collects the requesters of a new execution in its options, from which its parts, follow-ups,
  /// events and requeues inherit them.
  @inline(never)
  func collectRequesters(of new: inout NewExecution) {
    let parent = new.options.flow.flatMap { parentExecution(of: $0.parent) }
    var names = parent?.options.requesters ?? []
    if let index = schedules.index(of: new.schedule), let authors = schedules[index].authors?.value
    {
      // A trigger or a backfill has its own time, but may use the schedule's payload.
      if new.origin == .schedule { names.append(authors.times) }
      names.append(authors.payload)
    }
    names += valueAuthors(of: new)
    new.options.requesters = new.options.requesters.addingRequesters(
      names + new.otherRequesters + [new.principal])
  }

  /// Returns the name to record as an author. Without access control, names prove nothing.
  func author(_ principal: String) -> String {
    access.isOn && version.follows(settled: .rightsFollowWork) ? principal : ""
  }

  /// Returns the value of `ScheduleState.authors` after an edit. Any edit replaces an author who is
  /// locked out, which ends the alert about that author.
  func authors(of new: ScheduleState, after old: ScheduleState?, by principal: String)
    -> Boxed<ScheduleState.Authors>?
  {
    var authors = old?.authors?.value ?? ScheduleState.Authors()
    if old?.hasSameDueTimes(as: new) != true || access.isLockedOut(authors.times) {
      authors.times = author(principal)
    }
    if old?.payload ?? [] != new.payload || access.isLockedOut(authors.payload) {
      authors.payload = author(principal)
    }
    return authors.names.isEmpty ? nil : Boxed(authors)
  }

  /// Makes a person a requester of the runs that a consumer starts for the events that exist now.
  mutating func noteRedelivery(to index: Int, by principal: String, _ output: inout ApplyOutput) {
    guard !author(principal).isEmpty, consumers[index].definition.job != .none else { return }
    let others = consumers[index].definition.redeliveries.filter { $0.principal != principal }
    let all = others.suffix([String].maxRequesters - 1) + [(principal: principal, end: events.next)]
    consumers.change(index) { $0.definition.redeliveries = Array(all) }
    consumers.resources.write(index, &output)
  }
}

extension [String] {
  static let maxRequesters = 16

  /// Appends the names that are new. A full list keeps the first and the most recent requesters.
  func addingRequesters(_ names: [String]) -> [String] {
    var all = self
    for name in names where !name.isEmpty && !all.contains(name) {
      if all.count >= Self.maxRequesters { all.remove(at: Self.maxRequesters / 2) }
      all.append(name)
    }
    return all
  }
}
