import Messages
import Sandbox
import Units

/// Prepares the attempts of jobs with `reuse`. The functions block on disk I/O.
extension HandlerPlan {
  /// The input files of a reused process are next to its directory, under a name with this suffix. The
  /// worker must not write into a directory in which the job could have placed a link.
  static let inputSuffix = ".input"

  func inputDirectory(_ scratch: String) -> String {
    launch.reuse ? scratch + HandlerPlan.inputSuffix : scratch
  }

  /// Replaces the input files of a process that has run an earlier attempt in `scratch`.
  func prepareCall(in scratch: String) throws -> HandlerStart {
    guard let function = HandlerFunction(named: name) ?? HandlerFunction(defaultOf: name) else {
      throw notReusable
    }
    var plan = self
    plan.hasProcess = true
    return try plan.prepare(.function(function), in: scratch).start
  }

  func writeInput(payload: Bytes, for user: HostUser?, in scratch: String) throws {
    let folder = inputDirectory(scratch)
    var files = [("payload", payload)]
    if hasProcess {
      for name in ["payload", "children", "results"] { try HostFiles.remove("\(folder)/\(name)") }
    } else {
      files.append(("config", lease.config))
      if launch.reuse {
        try HostFiles.makeDirectories(folder)
        try HostFiles.setMode(folder, 0o711)
      }
    }
    if !lease.children.isEmpty {
      files.append(("children", ResultFiles.children(lease.children)))
      files.append(("results", ResultFiles.results(lease.children)))
    }
    for (name, bytes) in files {
      try HostFiles.write(bytes, to: "\(folder)/\(name)", mode: 0o600)
      if launch.reuse, HostFiles.isRoot, let user {
        try HostFiles.give("\(folder)/\(name)", to: user)
      }
    }
  }

  /// Makes the process reusable, and returns the value of `CARILLON_REUSE`: the directories that the
  /// launcher clears between attempts.
  func allowReuse(of start: inout HandlerStart, _ program: HandlerProgram, in scratch: String)
    throws(HandlerProgram.Refusal) -> String
  {
    guard case .function(let function) = program else { throw notReusable }
    start.maxIdleTime = ProcessPool.maxIdleTime
    start.readable.append(inputDirectory(scratch))
    // The process from which Python forks does not count toward the job's limit.
    if function.runtime == .python, start.limits.processes > 0 { start.limits.processes += 1 }
    var directories = ["\(scratch)/\(HandlerPlan.work)"]
    // The path /tmp is not used, because a writable path of that name shows the host's directory there.
    if start.sandbox != nil { directories.append(scratch + "/tmp") }
    return JSON.array(directories.map { .string($0) }).encoded
  }

  private var notReusable: HandlerProgram.Refusal {
    HandlerProgram.Refusal(
      description: """
        cannot reuse the process of '\(name)', because the file runs as a script: name a function, as \
        in '\(name)#default', or use --no-reuse
        """)
  }
}

extension HostFiles {
  /// The memory of the host, or of the worker's service or container if that is less.
  static var memory: ByteCount {
    func number(in path: String) -> UInt64? {
      String(decoding: contents(path, limit: 64) ?? [], as: UTF8.self)
        .split(whereSeparator: \.isWhitespace).compactMap { UInt64($0) }.first
    }
    var limits = [number(in: "/proc/meminfo").map { $0 << 10 }]
    let groups = String(decoding: contents("/proc/self/cgroup", limit: 65_536) ?? [], as: UTF8.self)
    for line in groups.split(separator: "\n")
    where line.hasPrefix("0::") || line.contains(":memory:") {
      let parts = line.split(separator: "/").dropFirst()
      for count in 0...parts.count {
        let group = parts.prefix(count).joined(separator: "/")
        limits.append(number(in: "/sys/fs/cgroup/\(group)/memory.max"))
        limits.append(number(in: "/sys/fs/cgroup/memory/\(group)/memory.limit_in_bytes"))
      }
    }
    return ByteCount(limits.compactMap(\.self).min() ?? 1 << 30)
  }
}
