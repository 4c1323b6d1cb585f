import Units

/// The rule by which a team owns names: the part before the first separator is the team's name.
public enum TeamName {
  private static let ownerPrefix = "team/"

  /// Returns the name of the team that would own a module, queue, pool, event, consumer or secret.
  public static func owning(_ name: String) -> String {
    let first = name.utf8.prefix { !EventPattern.isSeparator($0) && $0 != UInt8(ascii: "/") }
    return String(decoding: first, as: UTF8.self)
  }

  /// Returns the team that would own a record with these attributes. A job belongs to a team only through
  /// its module, so the result is empty for a job without one.
  public static func owning(module: String, queue: String, name: String) -> String {
    owning(!module.isEmpty ? module : name.isEmpty ? queue : queue.isEmpty ? name : "")
  }

  /// Returns the module of the jobs whose handlers are in the team's own programs, not in a bundle.
  public static func library(of team: String) -> String { team + ".library" }

  /// Returns the module of a team's job that names none. As elsewhere, a handler without a module is a
  /// library's.
  public static func module(of job: Job, in team: String) -> String {
    job.handler.isEmpty || !job.command.isEmpty ? team : library(of: team)
  }

  /// Returns the owner of the jobs that come from a team's directory.
  public static func owner(ofFilesOf team: String) -> String { ownerPrefix + team }

  /// Returns the team whose directory has this owner, or nil for any other owner.
  public static func team(ofOwner owner: String) -> String? {
    guard owner.utf8.starts(with: ownerPrefix.utf8) else { return nil }
    return String(decoding: owner.utf8.dropFirst(ownerPrefix.utf8.count), as: UTF8.self)
  }
}

extension Team {
  /// The lists of principals, each with its field and the role that its members have.
  public static var memberLists:
    [(path: String, role: Access.Role, list: WritableKeyPath<Team, [String]>)]
  {
    [
      ("operators", .operator, \.operators), ("approvers", .approver, \.approvers),
      ("viewers", .viewer, \.viewers), ("syncers", .syncer, \.syncers),
    ]
  }
}

extension HostOwners {
  public var isEmpty: Bool { teams.isEmpty && !shared }

  /// A phrase that says which teams can use the host.
  public var inWords: String {
    shared ? "shared by all teams" : teams.isEmpty ? "no team" : teams.joined(separator: ", ")
  }
}
