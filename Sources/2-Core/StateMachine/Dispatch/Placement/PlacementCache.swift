import Units

/// Caches the sessions that can run each kind of work that has requirements. The leader keeps the
/// cache between rounds of dispatch, so that selectors are only evaluated after sessions have
/// changed.
public struct PlacementCache: Sendable {
  /// The indexes of sessions, which are chosen in round-robin order.
  private struct Rotation: Sendable {
    var indexes: [Int] = []
    var position = 0

    mutating func next(where isFree: (Int) -> Bool) -> Int? {
      for _ in indexes.indices {
        let index = indexes[position]
        position = position + 1 == indexes.count ? 0 : position + 1
        if isFree(index) { return index }
      }
      return nil
    }
  }

  private struct Entry: Sendable {
    /// Distinguishes the kinds that have used the same slot.
    var serial: UInt64 = 0
    var preferred = Rotation()
    var others = Rotation()
  }

  /// The entries, indexed by the kind's slot.
  private var entries: [Entry] = []
  private var validFor: (sessions: UInt64, version: UInt32) = (0, 0)

  public init() {}

  /// Brings a kind's entry up to date, and returns whether any session can run that kind.
  mutating func prepare(_ kind: Int32, in machine: StateMachine) -> Bool {
    let state = (machine.sessions.revision, machine.version)
    if validFor != state { (entries, validFor) = ([], state) }
    while entries.count <= kind { entries.append(Entry()) }
    let serial = machine.jobs.ready[kind: kind].serial
    if entries[Int(kind)].serial != serial {
      let name = machine.jobs.ready[kind: kind].name
      var entry = Entry(serial: serial)
      for index in machine.sessions.candidates(for: name.requirements)
      where Admission.canRun(name, at: index, in: machine) {
        if name.requirements?.preferred?.matches(machine.sessions[index]) == true {
          entry.preferred.indexes.append(index)
        } else {
          entry.others.indexes.append(index)
        }
      }
      // These kinds are short-lived, so the first session would otherwise get all their work.
      if name.ignoresWindows, name.requirements == nil {
        entry.others.position = Int(serial % UInt64(max(1, entry.others.indexes.count)))
      }
      entries[Int(kind)] = entry
    }
    return !entries[Int(kind)].others.indexes.isEmpty
      || !entries[Int(kind)].preferred.indexes.isEmpty
  }

  /// Returns the index of the next free session for a prepared kind.
  mutating func next(for kind: Int32, where isFree: (Int) -> Bool) -> Int? {
    if let index = entries[Int(kind)].preferred.next(where: isFree) { return index }
    return entries[Int(kind)].others.next(where: isFree)
  }
}
