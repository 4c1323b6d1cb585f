import Definitions
import DequeModule
import Messages
public import Units

/// A session and the number of additional leases that its worker has requested.
public struct FreeSession: Hashable, Sendable {
  public var session: RecordID
  public var credits: Int

  public init(session: RecordID, credits: Int) {
    self.session = session
    self.credits = credits
  }
}

/// Tracks the credits of sessions, and groups the sessions that can take a lease by what they may
/// run. The leader keeps this index between rounds of matching, so that a round visits only the
/// sessions that have changed or that get work.
public struct FreeSessions: Sendable {
  /// The properties that decide what a session may run, apart from placement requirements.
  struct Profile: Hashable, Sendable {
    var queues: [String]
    var handlers: [String]
    var runtimes: [String]
    /// Nil if the session may serve everything.
    var rights: AccessRights?
    var owners: HostOwners?
    /// False if the session gets work only through the placement cache, because its host is in
    /// maintenance or it takes only the jobs that select it.
    var takesPlainWork: Bool
  }

  struct Group: Sendable {
    let profile: Profile
    /// The ids of the free sessions, in ascending order. Work goes to the first sessions, so most
    /// changes are near the front.
    var free: Deque<RecordID> = []
    var lastGrant = (number: UInt64(0), session: RecordID.none)
  }

  struct Member: Sendable {
    let id: RecordID
    var credits = 0
    /// The number of leases that both the session's credits and its capacity allow. If it is
    /// positive, the session is in its group's `free` list.
    var room = 0
    var group: Int?
  }

  /// Sorted by id. After `update`, each member has the same index as in the state's session table.
  private(set) var members: [Member] = []
  private(set) var groups: [Group] = []
  /// The sum of the members' `room`.
  private(set) var room = 0
  var placements = PlacementCache()
  /// The known waits of late runs, which would otherwise cost O(jobs) in every round.
  var orderWaits: [RecordID: StartOrder.Wait] = [:]

  private var byProfile: [Profile: Int] = [:]
  /// Maps a queue name to the groups that list it. The key nil has the groups that serve all
  /// queues.
  private var byQueue: [String?: [Int]] = [:]
  /// Sessions whose credits have changed since `update`.
  private var changed: Set<RecordID> = []
  private var seen: (changes: Int, access: UInt64)?
  private var version: UInt32 = 0
  private var grants: UInt64 = 0

  public init() {}

  /// The number of leases that a session may still be granted.
  public subscript(credits id: RecordID) -> Int {
    get { index(of: id).map { members[$0].credits } ?? 0 }
    set {
      guard newValue != self[credits: id] else { return }
      members[insert(id)].credits = newValue
      changed.insert(id)
    }
  }

  /// Uses up a credit for a pair that `readyWork` has returned.
  public mutating func granted(to id: RecordID) {
    guard let index = index(of: id), let group = members[index].group else { return }
    grants += 1
    groups[group].lastGrant = (grants, id)
    members[index].credits -= 1
    set(room: min(members[index].room, members[index].credits), at: index)
  }

  /// Returns the groups that serve a queue and have a free session.
  func groups(serving queue: String) -> [Int] {
    (byQueue[nil, default: []] + byQueue[queue, default: []]).filter {
      !groups[$0].free.isEmpty
        && groups[$0].profile.rights.map { $0.grant(serving: queue) != nil } ?? true
    }
  }

  /// Brings the index up to date with the state. The index is rebuilt if rights or the machine version
  /// have changed, if it has fallen far behind, or if most groups belong to sessions that have ended.
  mutating func update(_ sessions: SessionTable, _ access: AccessTable, at version: UInt32) {
    if version != self.version { (self.version, seen) = (version, nil) }
    defer { (seen, changed) = ((sessions.changes.count, access.revision), []) }
    guard let seen, seen.access == access.revision, groups.count <= 2 * members.count + 64,
      sessions.changes.insert(since: seen.changes, into: &changed)
    else { return rebuild(sessions, access) }
    for id in changed.sorted() {
      if let position = sessions.index(of: id) {
        refresh(insert(id), from: sessions[position], access)
      } else if let index = index(of: id) {
        set(room: 0, at: index)
        members.remove(at: index)
      }
    }
  }

  private mutating func rebuild(_ sessions: SessionTable, _ access: AccessTable) {
    members = sessions.sessions.map { Member(id: $0.id, credits: self[credits: $0.id]) }
    (groups, byProfile, byQueue, room) = ([], [:], [:], 0)
    for index in members.indices { refresh(index, from: sessions[index], access) }
  }

  private mutating func refresh(_ index: Int, from session: SessionState, _ access: AccessTable) {
    let room = min(members[index].credits, session.room)
    guard room > 0 else { return set(room: 0, at: index) }
    var rights = access.isOn ? access.rights(of: session.principal) : nil
    // A further grant may let the worker serve a team on a host that the team was not given.
    if rights?.hasEverywhere(.worker) == true, access.teams.isEmpty || rights?.grants.count == 1 {
      rights = nil
    }
    let profile = Profile(
      queues: session.queues, handlers: session.handlers, runtimes: session.runtimes,
      rights: rights, owners: access.teams.isEmpty ? nil : access.teams.hosts[session.hostLabel],
      takesPlainWork: session.availability == .open && !session.takesOnlySelected(at: version))
    if members[index].group.map({ groups[$0].profile != profile }) ?? true {
      set(room: 0, at: index)
      members[index].group = group(with: profile)
    }
    set(room: room, at: index)
  }

  private mutating func group(with profile: Profile) -> Int {
    if let known = byProfile[profile] { return known }
    let group = groups.count
    groups.append(Group(profile: profile))
    byProfile[profile] = group
    guard profile.takesPlainWork else { return group }
    if profile.queues.isEmpty { byQueue[nil, default: []].append(group) }
    for queue in profile.queues where byQueue[queue]?.last != group {
      byQueue[queue, default: []].append(group)
    }
    return group
  }

  private mutating func set(room new: Int, at index: Int) {
    let member = members[index]
    members[index].room = new
    room += new - member.room
    guard let group = member.group, (new > 0) != (member.room > 0) else { return }
    let position = groups[group].free.lowerBound { $0 < member.id }
    if new > 0 {
      groups[group].free.insert(member.id, at: position)
    } else {
      groups[group].free.remove(at: position)
    }
  }

  private func index(of id: RecordID) -> Int? {
    let index = members.lowerBound { $0.id < id }
    return index < members.count && members[index].id == id ? index : nil
  }

  /// Adds a member unless it already exists, and returns its index.
  private mutating func insert(_ id: RecordID) -> Int {
    let index = members.lowerBound { $0.id < id }
    if index == members.count || members[index].id != id {
      members.insert(Member(id: id), at: index)
    }
    return index
  }
}

extension StateMachine {
  /// Returns how many of a session's leases were granted after the grant with this number.
  public func leaseCount(of session: RecordID, after grant: UInt64) -> Int {
    guard let index = sessions.index(of: session) else { return 0 }
    var count = 0
    for id in sessions[index].leases.reversed() {
      guard let slot = executions.slot(of: id), executions[slot].token.rawValue > grant else {
        break
      }
      count += 1
    }
    return count
  }

  /// Whether a session is below its capacity and is not draining.
  public func hasRoom(_ session: RecordID) -> Bool {
    guard let index = sessions.index(of: session) else { return false }
    return sessions[index].room > 0
  }
}
