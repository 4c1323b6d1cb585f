import CLinux
import Glibc
import Units

/// Tracks a new process from its fork until it runs its program. That can take arbitrarily long,
/// because its directory or program may be on a file system that hangs.
struct ProcessStart {
  enum State {
    case pending
    /// The process is running its program, or was killed before it got that far.
    case running
    case failed(Kernel.Failure)

    var isPending: Bool { if case .pending = self { true } else { false } }
  }

  /// The parts of the request that error messages refer to.
  struct Subject {
    let program: String
    let role: String
    let directory: String
    let user: String?

    init(_ request: Kernel.Spawn) {
      (program, role) = (request.arguments.first ?? "", request.programRole)
      (directory, user) = (request.directory ?? "", request.confinement.user?.name)
    }
  }

  /// The pid of this process's child, which is the keeper if there is one. It is 0 until a keeper that a
  /// fork server starts has reported.
  private(set) var child: Int32
  /// The pipe on which the process reports its start. `read` closes it after success or failure.
  let descriptor: Int32
  private let subject: Subject
  private var received: Bytes = []
  /// The pid of the process that runs the program, or 0 until it has reported.
  private(set) var pid: Int32 = 0
  /// Set if the process could not enter its optional directory.
  private(set) var warning: String?

  init(child: Int32, descriptor: Int32, subject: Subject) {
    self.child = child
    self.descriptor = descriptor
    self.subject = subject
  }

  /// Reads what the process has reported, without waiting.
  mutating func read() -> State {
    while true {
      switch Kernel.read(descriptor, limit: 4_096, into: &received) {
      case .bytes where child == 0:
        // The keeper's record comes first.
        var reader = ByteReader(received.dropFirst(4))
        child = reader.littleEndian(UInt32.self).map(Int32.init(bitPattern:)) ?? 0
      case .bytes: continue
      case .wouldBlock: return .pending
      case .end, .failed:
        Kernel.close(descriptor)
        return outcome()
      }
    }
  }

  private mutating func outcome() -> State {
    var reader = ByteReader(received[...])
    while let kind = reader.littleEndian(UInt32.self), let bits = reader.littleEndian(UInt32.self) {
      let (stage, value) = (carillon_stage(kind), Int32(bitPattern: bits))
      switch stage {
      case CARILLON_STAGE_KEEPER: break
      case CARILLON_STAGE_PID: pid = value
      case CARILLON_STAGE_OPTIONAL_DIRECTORY:
        warning =
          "the home directory \(subject.directoryProblem(value)), so the command starts in /"
      default:
        let text = String(decoding: received.suffix(reader.remaining), as: UTF8.self)
        return .failed(subject.failure(at: stage, value, text))
      }
    }
    return pid > 0 ? .running : .failed(subject.failure(at: CARILLON_STAGE_FORK, EIO))
  }
}

extension ProcessStart.Subject {
  fileprivate func directoryProblem(_ number: Int32) -> String {
    let host = Kernel.hostName
    return switch number {
    case 0: "\(directory) is hidden from jobs on \(host)"
    case ENOENT: "\(directory) does not exist on \(host)"
    case ENOTDIR: "\(directory) is not a directory on \(host)"
    default:
      """
      \(directory) on \(host) is not accessible to \(user ?? "the worker's user") \
      (\(Kernel.describe(number)))
      """
    }
  }

  func failure(at stage: carillon_stage, _ number: Int32, _ text: String = "") -> Kernel.Failure {
    let path = role.isEmpty ? program : "the \(role) \(program)"
    let namespaces = "cannot create namespaces for the job"
    let what: String
    switch stage {
    case CARILLON_STAGE_PLAN: return Kernel.Failure(what: text)
    case CARILLON_STAGE_PERMIT: return Kernel.Failure(what: "the worker has withdrawn the attempt")
    case CARILLON_STAGE_DIRECTORY:
      return Kernel.Failure(what: "the working directory \(directoryProblem(number))")
    case CARILLON_STAGE_GROUP: what = "cannot join the attempt's control group"
    case CARILLON_STAGE_DESCRIPTORS: what = "cannot set up the job's file descriptors"
    case CARILLON_STAGE_LIMIT: what = "cannot set a resource limit"
    case CARILLON_STAGE_EXEC where number == EACCES:
      what = "\(path) is not executable\(user.map { " by \($0)" } ?? "") (run chmod +x on it)"
    case CARILLON_STAGE_EXEC where number == ENOEXEC:
      what = """
        \(path) is neither a binary program nor a script that begins with a line such as \
        #!/bin/sh
        """
    case CARILLON_STAGE_EXEC where number == ENOENT:
      return Kernel.Failure(what: "\(path) does not exist on \(Kernel.hostName)")
    case CARILLON_STAGE_EXEC: what = "cannot run \(path)"
    case CARILLON_STAGE_INTERPRETER:
      what = "the interpreter named in the first line of \(path) does not exist"
    case CARILLON_STAGE_NAMESPACE where number == ENOSPC:
      what = "\(namespaces) because the limit user.max_user_namespaces has been reached"
    case CARILLON_STAGE_NAMESPACE where number == ENOSYS,
      CARILLON_STAGE_MOUNT where number == ENOSYS:
      what = "\(namespaces) (Linux 5.12 or later is required)"
    case CARILLON_STAGE_NAMESPACE: what = namespaces
    case CARILLON_STAGE_MOUNT: what = "cannot set up \(text) for the job"
    case CARILLON_STAGE_LANDLOCK: what = "cannot use Landlock (Linux 5.19 or later is required)"
    case CARILLON_STAGE_RIGHTS: what = "cannot set the job's user and privileges"
    default: what = "cannot create a process"
    }
    return Kernel.Failure(what: what, number: number)
  }
}
