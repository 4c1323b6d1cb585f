import CLinux
import Glibc
import Units

/// Starts processes.
extension Kernel {
  struct Spawn {
    /// The program and its arguments. If empty, the process only tests whether the rest of the
    /// setup works.
    var arguments: [String] = []
    var environment: [String] = []
    /// The words to run instead of the shell in `arguments`, if a fork server starts the process.
    var plainCommand: [String]?
    var directory: String?
    /// Whether the process starts in `/` if it cannot enter `directory`.
    var directoryIsOptional = false
    /// The program's role in error messages, such as "shell".
    var programRole = ""
    /// The descriptors that become 0 to 9 in the new process. A value of -1 leaves that descriptor
    /// closed.
    var descriptors: [Int32] = []
    var groups = ControlGroups.Membership()
    var limits: [Limit] = []
    var diesWithParent = false
    var adjustsMemoryKiller = false
    /// The write end of a pipe. If it is set, a keeper process reports there how the process ended,
    /// and adopts the processes that it leaves behind.
    var report: Int32 = -1
    var waitsForAll = false
    var resetsUmask = false
    var permit: (number: UInt64, table: StartPermits)?
    /// Lets the keeper outlive the attempt.
    var release: Release?
    var confinement = Confinement()
  }

  /// The settings for releasing a keeper. `carillon_release` documents the members.
  struct Release {
    var title: String
    var output: Int32
    var error: Int32
    var userNamespace: Int32?
  }

  /// Starts a process and waits until it is running its program. Returns the pid of the new child,
  /// which is the keeper if there is one. Throws the reason if the process cannot start, including
  /// a failed exec.
  static func spawn(_ request: Spawn, within timeout: TimeSpan = .minutes(10)) throws(Failure)
    -> Int32
  {
    try finish(try beginSpawn(request), within: timeout)
  }

  private static func finish(_ start: ProcessStart, within timeout: TimeSpan) throws(Failure)
    -> Int32
  {
    var start = start
    let end = now() + timeout
    while true {
      switch start.read() {
      case .running: return start.child
      case .failed(let failure):
        kill(start.child, SIGKILL)
        if start.child > 0 { _ = wait(start.child) }
        throw failure
      case .pending where now() >= end:
        // The child may be stuck in the kernel, so do not wait for it.
        kill(start.child, SIGKILL)
        close(start.descriptor)
        throw Failure(
          what:
            "\(SupervisorReport.startTimeout) \(timeout); check whether a file system is hanging")
      case .pending:
        var set = [pollfd(fd: start.descriptor, events: Int16(POLLIN), revents: 0)]
        poll(&set, milliseconds: 1_000)
      }
    }
  }

  /// Starts a process under a keeper, waits for both to end, and returns how the process ended.
  static func test(_ request: Spawn, through server: ForkServer? = nil) throws(Failure)
    -> carillon_end
  {
    let pipe = try pipe()
    defer { close(pipe.read) }
    var request = request
    request.report = pipe.write
    let keeper: Int32
    do {
      defer { close(pipe.write) }
      keeper = try finish(try beginSpawn(request, through: server), within: .seconds(30))
    }
    let end = readEnd(pipe.read) ?? .killed
    kill(keeper, SIGKILL)
    if keeper > 0 { _ = wait(keeper) }
    // Outside a sandbox, the test process has now become a child of this process.
    if request.confinement.sandbox == nil, end.pid > 0 { _ = wait(end.pid) }
    return end
  }

  /// Forks a process, or sends the request to `server` if that can take it, and returns immediately.
  /// Only a request with a keeper may name a server.
  static func beginSpawn(_ request: Spawn, through server: ForkServer? = nil) throws(Failure)
    -> ProcessStart
  {
    // The parent owns these copies. The child sees them in its copy of memory until execve.
    let memory = unsafe CMemory(after: server?.request)
    defer { unsafe withExtendedLifetime(memory) {} }
    var spawn = unsafe carillon_spawn_t()
    if let path = request.arguments.first { unsafe spawn.path = memory.text(path) }
    if let directory = request.directory { unsafe spawn.directory = memory.text(directory) }
    unsafe spawn.directory_is_optional = request.directoryIsOptional
    unsafe spawn.arguments = memory.texts(request.arguments)
    unsafe spawn.environment = memory.texts(request.environment)
    let closed = [Int32](repeating: -1, count: CARILLON_DESCRIPTORS - request.descriptors.count)
    unsafe spawn.descriptors = memory.array(request.descriptors + closed)
    unsafe spawn.groups = memory.texts(request.groups.taskFiles)
    if let group = request.groups.unified { unsafe spawn.unified_group = memory.text(group) }
    unsafe spawn.limits = memory.array(
      request.limits.map { carillon_limit(resource: $0.resource, soft: $0.soft, hard: $0.hard) })
    unsafe spawn.limit_count = Int32(request.limits.count)
    unsafe spawn.dies_with_parent = request.diesWithParent ? 1 : 0
    unsafe spawn.adjusts_oom = request.adjustsMemoryKiller ? 1 : 0
    unsafe spawn.report = request.report
    unsafe spawn.waits_for_all = request.waitsForAll
    unsafe spawn.resets_umask = request.resetsUmask
    if let permit = request.permit {
      unsafe spawn.permit = permit.number
      unsafe spawn.permit_slot = permit.table.slot(of: permit.number)
    }
    if let release = request.release {
      unsafe spawn.release = carillon_release(
        title: memory.text(release.title), output: release.output, error: release.error,
        user_namespace: release.userNamespace ?? -1)
    }
    unsafe spawn.confinement = copy(request.confinement, into: memory)
    switch request.confinement.mounts {
    case .unchanged: break
    case .planned(let plan): unsafe add(plan, to: &spawn, memory)
    case .deferred(let plan):
      unsafe memory.plan = plan
      unsafe spawn.plan_context = Unmanaged.passUnretained(memory).toOpaque()
      unsafe spawn.plan = { unsafe Kernel.complete($0) }
    }
    let progress = server == nil ? try pipe() : try socketPair()
    defer { close(progress.write) }
    setNonblocking(progress.read)
    unsafe spawn.progress = progress.write
    if let server, unsafe spawn.plan == nil, request.confinement.sandbox == nil {
      unsafe server.request.pointee = spawn
      if let words = request.plainCommand {
        unsafe server.request.pointee.plain_command = memory.texts(words)
      }
      if let size = unsafe memory.requestSize, server.send(size: size) {
        return ProcessStart(child: 0, descriptor: progress.read, subject: .init(request))
      }
    }
    let child = unsafe carillon_spawn(&spawn)
    guard child > 0 else {
      let stage =
        request.confinement.sandbox == nil ? CARILLON_STAGE_FORK : CARILLON_STAGE_NAMESPACE
      let number = errno
      close(progress.read)
      throw ProcessStart.Subject(request).failure(at: stage, number)
    }
    return ProcessStart(child: child, descriptor: progress.read, subject: .init(request))
  }

  /// Runs the plan in the new process, as `carillon_spawn_t.plan`.
  private static func complete(_ spawn: UnsafeMutablePointer<carillon_spawn_t>?) -> UnsafePointer<
    CChar
  >? {
    guard let spawn = unsafe spawn else { return nil }
    let memory = unsafe Unmanaged<CMemory>.fromOpaque(spawn.pointee.plan_context)
      .takeUnretainedValue()
    do throws(Failure) {
      guard let plan = unsafe try memory.plan?() else { return nil }
      unsafe add(plan, to: &spawn.pointee, memory)
      return nil
    } catch {
      return unsafe memory.text(error.description)
    }
  }

  private static func add(
    _ plan: Confinement.Plan, to spawn: inout carillon_spawn_t, _ memory: CMemory
  ) {
    let steps = unsafe plan.steps.map { step in
      unsafe carillon_step(
        action: step.action, path: memory.text(step.path), type: memory.text(step.type),
        data: memory.text(step.data), size: step.data.count, slot: step.slot,
        creates: step.creates, is_read_only: step.isReadOnly, refuses_links: step.refusesLinks,
        may_be_absent: step.mayBeAbsent, may_fail: step.mayFail)
    }
    unsafe spawn.confinement.steps = memory.array(steps)
    unsafe spawn.confinement.step_count = Int32(steps.count)
    unsafe spawn.hidden_paths = memory.texts(plan.hidden)
    unsafe spawn.shown_paths = memory.texts(plan.shown)
  }

  private static func copy(_ from: Confinement, into memory: CMemory) -> carillon_confinement {
    let groups = from.user?.groups ?? []
    return unsafe carillon_confinement(
      steps: nil, step_count: 0, is_sandbox: from.sandbox != nil,
      has_network: from.sandbox?.hasNetwork ?? true, user_namespace: from.userNamespace ?? 0,
      hides_processes: from.hidesProcesses,
      forbids_privileges: from.forbidsPrivileges, changes_user: from.user != nil,
      user: from.user?.id ?? 0, group: from.user?.group ?? 0, groups: memory.array(groups),
      group_count: Int32(groups.count))
  }
}

/// Holds copies of values for C until it is deallocated. They follow a fork server's request, as far as
/// they fit into its mapping.
@unsafe private final class CMemory {
  private let request: UnsafeMutableRawPointer?
  private var used = unsafe MemoryLayout<carillon_spawn_t>.stride
  private var allocations: [UnsafeMutableRawPointer] = unsafe []
  var plan: (() throws(Kernel.Failure) -> Confinement.Plan)?

  init(after request: UnsafeMutableRawPointer?) { unsafe self.request = request }

  /// The size of the request with all copies, or nil if some did not fit.
  var requestSize: Int? { unsafe allocations.isEmpty ? used : nil }

  private func allocate(_ count: Int) -> UnsafeMutableRawPointer {
    let aligned = (count + 7) & ~7
    if let request = unsafe request, unsafe used + aligned <= CARILLON_MAX_REQUEST {
      defer { unsafe used += aligned }
      return unsafe request + used
    }
    let start = UnsafeMutableRawPointer.allocate(byteCount: count, alignment: 8)
    unsafe allocations.append(start)
    return unsafe start
  }

  func array<Value>(_ values: [Value]) -> UnsafePointer<Value> {
    let copy = unsafe allocate(values.count * MemoryLayout<Value>.stride)
      .initializeMemory(as: Value.self, from: values, count: values.count)
    return unsafe UnsafePointer(copy)
  }

  func text(_ bytes: Bytes) -> UnsafePointer<CChar> {
    unsafe UnsafeRawPointer(array(bytes + [0])).assumingMemoryBound(to: CChar.self)
  }

  func text(_ string: String) -> UnsafePointer<CChar> { unsafe text(Bytes(string.utf8)) }

  /// The array ends with nil.
  func texts(_ strings: [String]) -> UnsafePointer<UnsafeMutablePointer<CChar>?> {
    unsafe array(strings.map { unsafe UnsafeMutablePointer(mutating: text($0)) } + [nil])
  }

  deinit {
    for index in unsafe allocations.indices { unsafe allocations[index].deallocate() }
    // The next request must not carry this one's secrets in its padding.
    unsafe request?.initializeMemory(as: UInt8.self, repeating: 0, count: used)
  }
}
