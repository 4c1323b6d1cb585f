import Glibc
import Units

/// Manages the control groups (v1 or v2, depending on the host) that this process can create under
/// its own group. They let the kernel limit and kill an attempt as a whole.
///
/// Each supervisor has one group, `carillon.<owner>.<pid>.<start>`, which contains one group for
/// each attempt. If no group can be created, `SupervisorLoop` samples and walks the process table
/// instead.
struct ControlGroups {
  /// A hierarchy in which this process's own group can have children.
  struct Hierarchy {
    /// The supervisor's own group.
    var path: String
    var isVersion2: Bool
    var limitsMemory: Bool
    var limitsProcesses: Bool
    var kills: Bool
    var limitsCPU = false

    var servesEveryAttempt: Bool { limitsMemory || limitsProcesses || kills }
  }

  /// The groups that a new process enters.
  struct Membership {
    /// The `tasks` files of cgroup v1 groups. A new process has only one thread, and moving a thread
    /// avoids the host-wide lock that `cgroup.procs` takes.
    var taskFiles: [String] = []
    /// The directory of the cgroup v2 group.
    var unified: String?
  }

  private(set) var hierarchies: [Hierarchy] = []
  /// The reason why one of this host's hierarchies is unused or enforces no limits.
  private(set) var problem: String?
  /// Groups that could not be removed yet, because the kernel releases dead processes a little
  /// later.
  private var pendingRemoval: [String] = []

  var limitsMemory: Bool { hierarchies.contains { $0.limitsMemory } }
  var limitsProcesses: Bool { hierarchies.contains { $0.limitsProcesses } }
  var limitsCPU: Bool { hierarchies.contains { $0.limitsCPU } }
  var kills: Bool { hierarchies.contains { $0.kills } }

  static let prefix = "carillon."
  static let controllers = ["memory", "pids", "cpu"]

  /// Creates the supervisor's groups wherever it has permission, unless `wanted` is false.
  init(supervisor: SupervisorID, wanted: Bool) {
    for parent in wanted ? ControlGroups.parents() : [] {
      let path = parent.path + "/" + supervisor.groupName
      let made = Kernel.makeDirectory(path)
      guard made == 0 else {
        problem =
          problem ?? "cannot create a control group in \(parent.path): \(Kernel.describe(made))"
        continue
      }
      var own = Hierarchy(
        path: path, isVersion2: parent.isVersion2, limitsMemory: false, limitsProcesses: false,
        kills: false)
      if parent.isVersion2 {
        // Even without controllers, this group can be used to kill processes.
        let obstacle = ControlGroups.delegateControllers(of: parent.path)
        problem = problem ?? obstacle
        ControlGroups.enableControllers(in: path)
        let controllers = ControlGroups.words(path + "/cgroup.subtree_control")
        own.limitsMemory = controllers.contains("memory")
        own.limitsProcesses = controllers.contains("pids")
        own.limitsCPU = controllers.contains("cpu")
        own.kills = Kernel.isWritable(path + "/cgroup.kill")
      } else {
        own.limitsMemory = Kernel.isWritable(path + "/memory.limit_in_bytes")
        own.limitsProcesses = Kernel.isWritable(path + "/pids.max")
        own.limitsCPU = Kernel.isWritable(path + "/cpu.cfs_quota_us")
      }
      if own.servesEveryAttempt || own.limitsCPU, isUsable(own) {
        hierarchies.append(own)
      } else {
        _ = Kernel.removeDirectory(path)
      }
    }
  }

  /// Tests whether a process can enter a group with limits, as every attempt will.
  private mutating func isUsable(_ hierarchy: Hierarchy) -> Bool {
    var trial = self
    trial.hierarchies = [hierarchy]
    defer { _ = Kernel.removeDirectory("\(hierarchy.path)/0") }
    var limits = HandlerLimits()
    (limits.memory, limits.cpuPermille) = (.mebibytes(256), 1_000)
    do {
      var spawn = Kernel.Spawn(arguments: [], environment: [], descriptors: [])
      spawn.groups = try trial.make(0, limits)
      _ = Kernel.wait(try Kernel.spawn(spawn))
      return true
    } catch {
      problem = """
        cannot start a test process in a control group under \(hierarchy.path.parentPath): \
        \(error)
        """
      return false
    }
  }

  /// Whether a group in this hierarchy would do anything for an attempt. Without a process limit, a
  /// `pids` group only lists the processes, which a memory group does too.
  private func needs(_ hierarchy: Hierarchy, for limits: HandlerLimits) -> Bool {
    if hierarchy.limitsMemory || hierarchy.kills || limits.cpuPermille > 0 { return true }
    return hierarchy.limitsProcesses
      && (limits.processes > 0 || hierarchy.isVersion2 || !limitsMemory)
  }

  /// Creates an attempt's groups with their limits.
  func make(_ attempt: UInt64, _ limits: HandlerLimits) throws(Kernel.Failure) -> Membership {
    var membership = Membership()
    for hierarchy in hierarchies where needs(hierarchy, for: limits) {
      let path = "\(hierarchy.path)/\(attempt)"
      let made = Kernel.makeDirectory(path)
      guard made == 0 else {
        throw Kernel.Failure(what: "cannot create control group \(path)", number: made)
      }
      func set(_ file: String, _ value: String) throws(Kernel.Failure) {
        let result = Kernel.put(value, into: path + "/" + file)
        guard result == 0 else {
          throw Kernel.Failure(what: "cannot set \(path)/\(file)", number: result)
        }
      }
      if hierarchy.limitsMemory, limits.memory != .zero {
        let bytes = String(limits.memory.rawValue)
        if hierarchy.isVersion2 {
          try set("memory.max", bytes)
          _ = Kernel.put("0", into: path + "/memory.swap.max")
          _ = Kernel.put("1", into: path + "/memory.oom.group")
        } else {
          try set("memory.limit_in_bytes", bytes)
          _ = Kernel.put(bytes, into: path + "/memory.memsw.limit_in_bytes")
        }
      }
      if hierarchy.limitsProcesses, limits.processes != 0 {
        try set("pids.max", String(limits.processes))
      }
      if hierarchy.limitsCPU, limits.cpuPermille > 0 {
        // The period is in microseconds. The kernel accepts no quota below one millisecond.
        let period: UInt64 = limits.cpuPermille < 10 ? 1_000_000 : 100_000
        let quota = min(limits.cpuPermille, 1_000_000) * period / 1_000
        if hierarchy.isVersion2 {
          try set("cpu.max", "\(quota) \(period)")
        } else {
          try set("cpu.cfs_period_us", "\(period)")
          // cgroup v1 rejects a quota above that of the parent group, whose limit then applies
          // instead.
          do { try set("cpu.cfs_quota_us", "\(quota)") } catch {
            if error.number != EINVAL { throw error }
          }
        }
      }
      if hierarchy.isVersion2 {
        membership.unified = path
      } else {
        membership.taskFiles.append(path + "/tasks")
      }
    }
    return membership
  }

  /// The number of the attempt's processes that the kernel killed because memory ran out.
  func memoryKills(_ attempt: UInt64) -> Int {
    for hierarchy in hierarchies where hierarchy.limitsMemory {
      let file = hierarchy.isVersion2 ? "memory.events" : "memory.oom_control"
      let words = ControlGroups.words("\(hierarchy.path)/\(attempt)/\(file)")
      if let index = words.firstIndex(of: "oom_kill"), index + 1 < words.count {
        return Int(words[index + 1]) ?? 0
      }
    }
    return 0
  }

  /// Returns the peak memory of the attempt's group, including its page cache. Returns nil without
  /// a group, and for cgroup v2 before Linux 5.19.
  func peakMemory(_ attempt: UInt64) -> ByteCount? {
    guard let hierarchy = hierarchies.first(where: \.limitsMemory) else { return nil }
    let file = hierarchy.isVersion2 ? "memory.peak" : "memory.max_usage_in_bytes"
    let value = ControlGroups.words("\(hierarchy.path)/\(attempt)/\(file)").first
    return value.flatMap { UInt64($0) }.map { ByteCount($0) }
  }

  /// Returns the CPU time of the attempt's group, or nil without cgroup v2.
  func cpuTime(_ attempt: UInt64) -> TimeSpan? {
    guard let hierarchy = hierarchies.first(where: \.isVersion2) else { return nil }
    let words = ControlGroups.words("\(hierarchy.path)/\(attempt)/cpu.stat")
    let value = words.drop { $0 != "usage_usec" }.dropFirst().first
    return value.flatMap { Int64($0) }.map(TimeSpan.microseconds)
  }

  /// Kills all processes in the attempt's group at once, including any that are being forked.
  func kill(_ attempt: UInt64) {
    for hierarchy in hierarchies where hierarchy.kills {
      _ = Kernel.put("1", into: "\(hierarchy.path)/\(attempt)/cgroup.kill")
    }
  }

  /// The processes in the attempt's groups.
  func members(_ attempt: UInt64) -> [Int32] {
    var members: Set<Int32> = []
    for hierarchy in hierarchies {
      members.formUnion(ControlGroups.members("\(hierarchy.path)/\(attempt)"))
    }
    return members.sorted()
  }

  /// Removes the attempt's groups, which must be empty by now.
  mutating func remove(_ attempt: UInt64) {
    pendingRemoval += hierarchies.map { "\($0.path)/\(attempt)" }
    pendingRemoval.removeAll { path in
      let result = Kernel.removeDirectory(path)
      return result == 0 || result == ENOENT
    }
  }

  /// Removes the supervisor's own groups.
  mutating func removeAll() {
    for path in pendingRemoval { _ = Kernel.removeDirectory(path) }
    removeBackgroundLeaf()
    for hierarchy in hierarchies { _ = Kernel.removeDirectory(hierarchy.path) }
    hierarchies = []
  }

  // MARK: The host's tree

  /// Returns the directories of this process's own groups, the only ones in which it can create
  /// groups without further permission.
  static func parents() -> [(path: String, isVersion2: Bool)] {
    var mounts: [(path: String, isVersion2: Bool, options: Set<Substring>)] = []
    for line in lines("/proc/self/mounts") {
      let fields = line.split(separator: " ")
      guard fields.count >= 4, fields[2] == "cgroup" || fields[2] == "cgroup2" else { continue }
      mounts.append(
        (String(fields[1]), fields[2] == "cgroup2", Set(fields[3].split(separator: ","))))
    }
    var parents: [(path: String, isVersion2: Bool)] = []
    for line in lines("/proc/self/cgroup") {
      let fields = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
      guard fields.count == 3 else { continue }
      let version2 = fields[0] == "0" && fields[1].isEmpty
      let wanted = fields[1].split(separator: ",").filter { controllers.contains(String($0)) }
      guard version2 || !wanted.isEmpty else { continue }
      let mount = mounts.first { mount in
        mount.isVersion2 == version2 && (version2 || wanted.contains { mount.options.contains($0) })
      }
      guard let mount else { continue }
      let path = base(of: fields[2] == "/" ? mount.path : mount.path + fields[2])
      if !parents.contains(where: { $0.path == path }) { parents.append((path, version2)) }
    }
    return parents
  }

  static func members(_ path: String) -> [Int32] {
    words(path + "/cgroup.procs").compactMap { Int32($0) }
  }

  private static func lines(_ path: String) -> [Substring] {
    String(decoding: Kernel.contents(path, limit: 1 << 20) ?? [], as: UTF8.self)
      .split(separator: "\n")
  }

  static func words(_ path: String) -> [Substring] {
    String(decoding: Kernel.contents(path, limit: 1 << 20) ?? [], as: UTF8.self)
      .split { $0 == " " || $0 == "\n" }
  }
}
