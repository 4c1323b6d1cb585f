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
    var only: Int?
  }

  /// The entries, indexed by the kind's slot.
  private var entries: [Entry] = []
  private var validFor: (UInt64, UInt32, UInt64, Instant?) = (0, 0, 0, nil)

  public init() {}

  /// Empties the cache if the sessions have changed. Call this at the start of each round.
  mutating func validate(for machine: StateMachine) {
    // Stand-ins and teams also depend on rights. Stand-ins also depend on which hosts are listed.
    let hasStandIns = !machine.hosts.added.all.isEmpty
    let state = (
      machine.sessions.revision, machine.version,
      hasStandIns || machine.hasTeams ? machine.access.revision : 0,
      hasStandIns ? machine.hosts.soonestExpiry : nil
    )
    if validFor != state { (entries, validFor) = ([], state) }
  }

  /// Returns the index of a session if it is known to be the only one that can run the kind.
  func onlySession(for kind: Int32, serial: UInt64) -> Int? {
    kind < entries.count && entries[Int(kind)].serial == serial ? entries[Int(kind)].only : nil
  }

  /// Brings a kind's entry up to date, and returns whether any session can run that kind.
  mutating func prepare(_ kind: Int32, in machine: StateMachine) -> Bool {
    while entries.count <= kind { entries.append(Entry()) }
    let serial = machine.jobs.ready[kind: kind].serial
    if entries[Int(kind)].serial != serial {
      let name = machine.jobs.ready[kind: kind].name
      var entry = Entry(serial: serial)
      let isHeld = machine.remoteMaintenance(holding: name) != nil
      for index in machine.sessions.candidates(for: name.requirements)
      where !isHeld && Admission.canRun(name, at: index, in: machine) {
        if name.requirements?.preferred?.matches(machine.sessions[index]) == true {
          entry.preferred.indexes.append(index)
        } else {
          entry.others.indexes.append(index)
        }
      }
      if !machine.hosts.added.all.isEmpty { Self.addServers(of: name, to: &entry, in: machine) }
      // These kinds are short-lived, so the first session would otherwise get all their work.
      if name.ignoresWindows, name.requirements == nil {
        entry.others.position = Int(serial % UInt64(max(1, entry.others.indexes.count)))
      }
      if entry.preferred.indexes.count + entry.others.indexes.count == 1 {
        entry.only = entry.preferred.indexes.first ?? entry.others.indexes.first
      }
      entries[Int(kind)] = entry
    }
    return !entries[Int(kind)].others.indexes.isEmpty
      || !entries[Int(kind)].preferred.indexes.isEmpty
  }

  /// Adds the sessions that can run a kind on an added host.
  private static func addServers(
    of kind: ReadyIndex.KindName, to entry: inout Entry, in machine: StateMachine
  ) {
    let all = machine.addedHosts(for: kind)
    guard !all.isEmpty else { return }
    func servers(of hosts: [AddedHost]) -> [Int] {
      machine.sessions.sessions.indices.filter { index in
        hosts.contains { machine.standIn(index, running: kind, on: $0) != nil }
      }
    }
    entry.preferred.indexes += servers(
      of: all.filter { kind.requirements?.preferred?.matches($0.identity) == true })
    entry.others.indexes += servers(of: all)
    // Each host of a fleet run is a kind, and the first worker would otherwise serve all of them.
    entry.others.position = Int(entry.serial % UInt64(max(1, entry.others.indexes.count)))
  }

  /// Returns the index of the next free session for a prepared kind.
  mutating func next(for kind: Int32, where isFree: (Int) -> Bool) -> Int? {
    if let index = entries[Int(kind)].preferred.next(where: isFree) { return index }
    return entries[Int(kind)].others.next(where: isFree)
  }
}
