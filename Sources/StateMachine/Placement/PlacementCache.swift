import Units

/// The sessions that can run each kind of work with requirements. The leader keeps it between rounds of
/// matching, so that selectors are evaluated only after sessions have changed.
public struct PlacementCache: Sendable {
  /// Places of sessions, which take turns.
  private struct Rotation: Sendable {
    var places: [Int] = []
    var position = 0

    mutating func next(where isFree: (Int) -> Bool) -> Int? {
      for _ in places.indices {
        let index = places[position]
        position = position + 1 == places.count ? 0 : position + 1
        if isFree(index) { return index }
      }
      return nil
    }
  }

  private struct Entry: Sendable {
    /// Tells the kinds apart that have used one slot.
    var serial: UInt64 = 0
    var preferred = Rotation()
    var others = Rotation()
  }

  /// By the kind's slot.
  private var entries: [Entry] = []
  private var validFor: (sessions: UInt64, version: UInt32) = (0, 0)

  public init() {}

  /// Brings a kind's entry up to date, and returns whether it has any session.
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
          entry.preferred.places.append(index)
        } else {
          entry.others.places.append(index)
        }
      }
      entries[Int(kind)] = entry
    }
    return !entries[Int(kind)].others.places.isEmpty || !entries[Int(kind)].preferred.places.isEmpty
  }

  /// The place of the next session for a prepared kind.
  mutating func next(for kind: Int32, where isFree: (Int) -> Bool) -> Int? {
    if let index = entries[Int(kind)].preferred.next(where: isFree) { return index }
    return entries[Int(kind)].others.next(where: isFree)
  }
}
