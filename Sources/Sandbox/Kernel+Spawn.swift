import CLinux
import Glibc
import Units

/// Starts processes.
extension Kernel {
  struct Spawn {
    /// Empty: the process only tries whether all the rest is possible.
    var arguments: [String]
    var environment: [String]
    var directory: String?
    /// They become descriptors 0 to 9; -1 leaves one closed.
    var descriptors: [Int32]
    var groups: [String] = []
    var limits: [Limit] = []
    var diesWithParent = false
    var adjustsMemoryKiller = false
    /// The writing end of a pipe. With it, a keeper process reports how the process ended, and
    /// adopts the processes that it leaves.
    var report: Int32 = -1
    var waitsForAll = false
    var resetsUmask = false
    var confinement = Confinement()
  }

  /// Starts a process. Throws the reason if it cannot run, including a failed exec. Without a
  /// keeper, `keeper` is the process itself.
  static func spawn(_ request: Spawn) throws(Failure) -> (pid: Int32, keeper: Int32) {
    // The parent owns these copies. The child sees them in its copy of memory until execve.
    let memory = unsafe CMemory()
    defer { unsafe withExtendedLifetime(memory) {} }
    var spawn = unsafe carillon_spawn_t()
    if let path = request.arguments.first { unsafe spawn.path = memory.text(path) }
    if let directory = request.directory { unsafe spawn.directory = memory.text(directory) }
    unsafe spawn.arguments = memory.texts(request.arguments)
    unsafe spawn.environment = memory.texts(request.environment)
    let closed = [Int32](repeating: -1, count: CARILLON_DESCRIPTORS - request.descriptors.count)
    unsafe spawn.descriptors = memory.array(request.descriptors + closed)
    unsafe spawn.groups = memory.texts(request.groups)
    unsafe spawn.limits = memory.array(
      request.limits.map { carillon_limit(resource: $0.resource, soft: $0.soft, hard: $0.hard) })
    unsafe spawn.limit_count = Int32(request.limits.count)
    unsafe spawn.dies_with_parent = request.diesWithParent ? 1 : 0
    unsafe spawn.adjusts_oom = request.adjustsMemoryKiller ? 1 : 0
    unsafe spawn.report = request.report
    unsafe spawn.waits_for_all = request.waitsForAll
    unsafe spawn.resets_umask = request.resetsUmask
    unsafe spawn.confinement = copy(request.confinement, into: memory)
    var (stage, number, keeper): (Int32, Int32, Int32) = (0, 0, 0)
    let pid = unsafe carillon_spawn(&spawn, &keeper, &stage, &number)
    guard pid < 0 else { return (pid, keeper) }
    let step = Int(stage) - Int(CARILLON_STAGE_FIRST_STEP.rawValue)
    if step >= 0, number != ENOSYS {
      throw Failure(
        what: "cannot set up \(request.confinement.steps[step].path) for the handler",
        number: number)
    }
    if step >= 0 { stage = Int32(CARILLON_STAGE_NAMESPACE.rawValue) }
    throw failure(stage, number, request.arguments.first ?? "", request.directory)
  }

  private static func copy(_ from: Confinement, into memory: CMemory) -> carillon_confinement {
    let steps = unsafe from.steps.map { step in
      unsafe carillon_step(
        action: step.action, path: memory.text(step.path), type: memory.text(step.type),
        data: memory.text(step.data), size: step.data.count, slot: step.slot, creates: step.creates,
        is_read_only: step.isReadOnly, refuses_links: step.refusesLinks,
        may_be_absent: step.mayBeAbsent, may_fail: step.mayFail)
    }
    let groups = from.user?.groups ?? []
    return unsafe carillon_confinement(
      steps: memory.array(steps), step_count: Int32(steps.count), is_sandbox: from.sandbox != nil,
      has_network: from.sandbox?.hasNetwork ?? true, hides_processes: from.hidesProcesses,
      forbids_privileges: from.forbidsPrivileges, changes_user: from.user != nil,
      user: from.user?.id ?? 0, group: from.user?.group ?? 0, groups: memory.array(groups),
      group_count: Int32(groups.count))
  }

  private static func failure(
    _ stage: Int32, _ number: Int32, _ path: String, _ directory: String?
  ) -> Failure {
    switch UInt32(stage) {
    case CARILLON_STAGE_GROUP.rawValue:
      return Failure(what: "cannot enter the attempt's control group", number: number)
    case CARILLON_STAGE_DESCRIPTORS.rawValue:
      return Failure(what: "cannot hand over descriptors", number: number)
    case CARILLON_STAGE_DIRECTORY.rawValue:
      return Failure(what: "cannot enter \(directory ?? "")", number: number)
    case CARILLON_STAGE_LIMIT.rawValue:
      return Failure(what: "cannot set a resource limit", number: number)
    case CARILLON_STAGE_EXEC.rawValue where number == EACCES:
      return Failure(what: "\(path) is not executable (chmod +x it)", number: number)
    case CARILLON_STAGE_EXEC.rawValue where number == ENOEXEC:
      return Failure(
        what: "\(path) is neither a program nor a script with a first line such as #!/bin/sh",
        number: number)
    case CARILLON_STAGE_EXEC.rawValue where number == ENOENT:
      let what =
        unsafe access(path, F_OK) == 0
        ? "the interpreter in the first line of \(path) does not exist" : "\(path) does not exist"
      return Failure(what: what, number: number)
    case CARILLON_STAGE_EXEC.rawValue:
      return Failure(what: "cannot run \(path)", number: number)
    case CARILLON_STAGE_NAMESPACE.rawValue where number == ENOSPC:
      return Failure(
        what: "cannot make namespaces for the handler, as user.max_user_namespaces is reached",
        number: number)
    case CARILLON_STAGE_NAMESPACE.rawValue where number == ENOSYS:
      return Failure(
        what: "cannot make namespaces for the handler, which needs Linux 5.12", number: number)
    case CARILLON_STAGE_NAMESPACE.rawValue:
      return Failure(what: "cannot make namespaces for the handler", number: number)
    case CARILLON_STAGE_LANDLOCK.rawValue:
      return Failure(what: "cannot use Landlock, which needs Linux 5.19", number: number)
    case CARILLON_STAGE_RIGHTS.rawValue:
      return Failure(what: "cannot set the handler's user and rights", number: number)
    default: return Failure(what: "cannot make a process", number: number)
    }
  }
}

/// Copies of values for C. They are freed with their owner.
@unsafe private final class CMemory {
  private var blocks: [UnsafeMutableRawPointer] = unsafe []

  func array<Value>(_ values: [Value]) -> UnsafePointer<Value> {
    let copy = UnsafeMutablePointer<Value>.allocate(capacity: values.count)
    unsafe copy.initialize(from: values, count: values.count)
    unsafe blocks.append(UnsafeMutableRawPointer(copy))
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

  deinit { for place in unsafe blocks.indices { unsafe blocks[place].deallocate() } }
}
