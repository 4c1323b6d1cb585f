import Glibc
import Synchronization
import Units

/// A user account on this host.
public struct HostUser: Hashable, Sendable {
  public var name: String
  public var id: UInt32
  public var group: UInt32
  /// All groups that the user belongs to.
  public var groups: [UInt32]
  public var home: String
  public var shell: String

  public init(
    name: String, id: UInt32, group: UInt32, groups: [UInt32] = [], home: String = "/",
    shell: String = "/bin/sh"
  ) {
    self.name = name
    self.id = id
    self.group = group
    self.groups = groups
    self.home = home
    self.shell = shell
  }

  /// Looks up an account by name or, if no account has that name, by numeric user ID. Returns nil
  /// if there is no such account. May block on a directory service.
  public static func named(_ name: String) -> HostUser? {
    guard !name.utf8.contains(0) else { return nil }
    if let user = find(name) { return user }
    guard let id = UInt32(name), String(id) == name else { return nil }
    return find(nil, id: id)
  }

  /// The user of this process, or nil if the user has no account, as in some containers.
  ///
  /// The answer is reused for five seconds, unless /etc/passwd changes. Other users are never cached,
  /// because their groups become a job's permissions.
  public static var current: HostUser? {
    let now = Kernel.now()
    let version = Kernel.status("/etc/passwd").map { [$0.st_ctim.tv_sec, $0.st_ctim.tv_nsec] }
    if let known = cachedCurrent.withLock({ $0 }), now < known.expiry, known.version == version {
      return known.user
    }
    guard let user = find(nil) else { return nil }
    cachedCurrent.withLock { $0 = (user, version, now + .seconds(5)) }
    return user
  }

  /// Whether the modes of a file and of the directories above it let this user read it. The path must
  /// contain no symbolic links.
  public func mayRead(_ path: String) -> Bool {
    func allows(_ path: String, _ bit: mode_t) -> Bool {
      guard let status = Kernel.status(path) else { return true }
      // An owner can change the mode.
      if id == 0 || status.st_uid == id { return true }
      let isMember = status.st_gid == group || groups.contains(status.st_gid)
      return status.st_mode & (isMember ? bit << 3 : bit) != 0
    }
    return allows(path, 0o4) && path.ancestors.allSatisfy { allows($0, 0o1) }
  }

  private static let cachedCurrent = Mutex<(user: HostUser, version: [Int]?, expiry: Monotonic)?>(
    nil)

  private static func find(_ name: String?, id: UInt32 = geteuid()) -> HostUser? {
    // The entry's strings point into this buffer, and are copied before it is freed.
    let size = 65_536
    let buffer = UnsafeMutablePointer<CChar>.allocate(capacity: size)
    defer { unsafe buffer.deallocate() }
    var entry = unsafe passwd()
    var found: UnsafeMutablePointer<passwd>?
    if let name {
      _ = unsafe getpwnam_r(name, &entry, buffer, size, &found)
    } else {
      _ = unsafe getpwuid_r(id, &entry, buffer, size, &found)
    }
    guard unsafe found != nil else { return nil }
    var count = NGROUPS_MAX
    var groups = [gid_t](repeating: 0, count: Int(count))
    _ = unsafe getgrouplist(entry.pw_name, entry.pw_gid, &groups, &count)
    return unsafe HostUser(
      name: String(cString: entry.pw_name), id: entry.pw_uid, group: entry.pw_gid,
      groups: Array(groups.prefix(Int(count))), home: String(cString: entry.pw_dir),
      shell: String(cString: entry.pw_shell))
  }
}
