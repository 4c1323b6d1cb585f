public import Units

/// A command from a worker to its supervisor. Each frame on the pipe consists of a length (u32,
/// excluding itself), a kind (u8) and a body. Numbers are little-endian, and strings and byte
/// arrays have a length prefix (u32).
public enum SupervisorCommand: Hashable, Sendable {
  case start(HandlerStart)
  case call(HandlerCall)
  /// All leases are valid until this time on CLOCK_BOOTTIME. Attempts that are still running then
  /// are killed, each after its `beyondLease`.
  case lease(until: Monotonic)
  /// Sends SIGTERM, and SIGKILL after `grace`.
  case terminate(attempt: UInt64, grace: TimeSpan)
  /// A new deadline for a running attempt.
  case extend(attempt: UInt64, deadline: Monotonic)
  /// The worker has released this many more bytes of an attempt's output from its memory.
  case outputConsumed(attempt: UInt64, bytes: UInt64)

  public var encoded: Bytes {
    var writer = FrameWriter()
    switch self {
    case .start(let start):
      writer.begin(1)
      writer.integer(start.attempt)
      writer.texts(start.arguments)
      writer.texts(start.environment)
      writer.text(start.directory)
      writer.text(start.scratch ?? "")
      writer.bytes(start.payload)
      let limits = start.limits
      for value in [
        limits.cpuSeconds, limits.memory.rawValue, limits.openFiles, limits.fileSize.rawValue,
        limits.processes, limits.output.rawValue, limits.unconsumedOutput.rawValue,
        limits.endsAtOutputLimit ? 1 : 0, limits.result.rawValue, limits.events.rawValue,
        limits.cpuPermille, limits.scratch.rawValue, limits.outputTail.rawValue,
      ] { writer.integer(value) }
      writer.integer(limits.finishing.microseconds)
      writer.integer(start.deadline.nanoseconds)
      writer.integer(start.grace.microseconds)
      writer.integer(start.beyondLease.microseconds)
      writer.integer(start.maxIdleTime.microseconds)
      writer.integer(start.permit)
      start.writeAccess(to: &writer)
    case .call(let call):
      writer.begin(6)
      call.write(to: &writer)
    case .lease(let until):
      writer.begin(2)
      writer.integer(until.nanoseconds)
    case .terminate(let attempt, let grace):
      writer.begin(3)
      writer.integer(attempt)
      writer.integer(grace.microseconds)
    case .extend(let attempt, let deadline):
      writer.begin(4)
      writer.integer(attempt)
      writer.integer(deadline.nanoseconds)
    case .outputConsumed(let attempt, let bytes):
      writer.begin(5)
      writer.integer(attempt)
      writer.integer(bytes)
    }
    return writer.finished
  }

  init(frame: ArraySlice<UInt8>) throws(FrameError) {
    var reader = FrameReader(frame)
    switch try reader.integer(UInt8.self) {
    case 1: self = .start(try HandlerStart(&reader))
    case 2: self = .lease(until: Monotonic(nanoseconds: try reader.integer(UInt64.self)))
    case 3:
      self = .terminate(
        attempt: try reader.integer(UInt64.self),
        grace: TimeSpan(microseconds: try reader.integer(Int64.self)))
    case 4:
      self = .extend(
        attempt: try reader.integer(UInt64.self),
        deadline: Monotonic(nanoseconds: try reader.integer(UInt64.self)))
    case 5:
      self = .outputConsumed(
        attempt: try reader.integer(UInt64.self), bytes: try reader.integer(UInt64.self))
    case 6: self = .call(try HandlerCall(&reader))
    default: throw FrameError()
    }
    try reader.end()
  }
}

extension HandlerStart {
  fileprivate init(_ reader: inout FrameReader) throws(FrameError) {
    let attempt = try reader.integer(UInt64.self)
    let arguments = try reader.texts()
    let environment = try reader.texts()
    let directory = try reader.text()
    let scratch = try reader.text()
    let payload = try reader.bytes()
    var limits = HandlerLimits()
    limits.cpuSeconds = try reader.integer(UInt64.self)
    limits.memory = ByteCount(try reader.integer(UInt64.self))
    limits.openFiles = try reader.integer(UInt64.self)
    limits.fileSize = ByteCount(try reader.integer(UInt64.self))
    limits.processes = try reader.integer(UInt64.self)
    limits.output = ByteCount(try reader.integer(UInt64.self))
    limits.unconsumedOutput = ByteCount(try reader.integer(UInt64.self))
    limits.endsAtOutputLimit = try reader.integer(UInt64.self) != 0
    limits.result = ByteCount(try reader.integer(UInt64.self))
    limits.events = ByteCount(try reader.integer(UInt64.self))
    limits.cpuPermille = try reader.integer(UInt64.self)
    limits.scratch = ByteCount(try reader.integer(UInt64.self))
    limits.outputTail = ByteCount(try reader.integer(UInt64.self))
    limits.finishing = TimeSpan(microseconds: try reader.integer(Int64.self))
    self.init(
      attempt: attempt, arguments: arguments, environment: environment, directory: directory,
      scratch: scratch.isEmpty ? nil : scratch, payload: payload, limits: limits,
      deadline: Monotonic(nanoseconds: try reader.integer(UInt64.self)),
      grace: TimeSpan(microseconds: try reader.integer(Int64.self)))
    beyondLease = TimeSpan(microseconds: try reader.integer(Int64.self))
    maxIdleTime = TimeSpan(microseconds: try reader.integer(Int64.self))
    permit = try reader.integer(UInt64.self)
    try readAccess(from: &reader)
  }

  fileprivate func writeAccess(to writer: inout FrameWriter) {
    writer.texts(readable)
    writer.texts(writable)
    writer.flag(waitsForBackground)
    writer.flag(keepsBackground)
    writer.flag(isCommand)
    writer.flag(isUnconfined)
    writer.flag(ignoresLease)
    writer.flag(collectsOutputs)
    writer.flag(directoryIsHome)
    writer.text(programRole)
    writer.flag(sandbox != nil)
    if let sandbox {
      writer.texts(sandbox.writablePaths)
      writer.flag(sandbox.hasNetwork)
      writer.texts(sandbox.writableRoots)
    }
    writer.flag(user != nil)
    if let user {
      writer.text(user.name)
      for number in [user.id, user.group] { writer.integer(number) }
      for text in [user.home, user.shell] { writer.text(text) }
      for number in [UInt32(user.groups.count)] + user.groups { writer.integer(number) }
    }
    writer.integer(UInt32(descriptors.count))
    for (number, bytes) in descriptors {
      writer.integer(number)
      writer.bytes(bytes)
    }
    writer.integer(UInt32(secretFiles.count))
    for (name, bytes) in secretFiles {
      writer.text(name)
      writer.bytes(bytes)
    }
  }

  private mutating func readAccess(from reader: inout FrameReader) throws(FrameError) {
    readable = try reader.texts()
    writable = try reader.texts()
    waitsForBackground = try reader.flag()
    keepsBackground = try reader.flag()
    isCommand = try reader.flag()
    isUnconfined = try reader.flag()
    ignoresLease = try reader.flag()
    collectsOutputs = try reader.flag()
    directoryIsHome = try reader.flag()
    programRole = try reader.text()
    if try reader.flag() {
      sandbox = try SandboxPolicy(writablePaths: reader.texts(), hasNetwork: reader.flag())
      sandbox?.writableRoots = try reader.texts()
    }
    if try reader.flag() {
      user = try HostUser(
        name: reader.text(), id: reader.integer(UInt32.self), group: reader.integer(UInt32.self),
        home: reader.text(), shell: reader.text())
      for _ in 0..<(try reader.integer(UInt32.self)) {
        user?.groups.append(try reader.integer(UInt32.self))
      }
    }
    for _ in 0..<(try reader.integer(UInt32.self)) {
      let number = try reader.integer(Int32.self)
      descriptors[number] = try reader.bytes()
    }
    for _ in 0..<(try reader.integer(UInt32.self)) {
      let name = try reader.text()
      secretFiles[name] = try reader.bytes()
    }
  }
}
