import Definitions
public import Messages
public import Units

/// The deadline and note that an operator gave when draining a worker.
public struct DrainOrder: Hashable, Sendable {
  /// When the attempts that are still running are interrupted.
  public internal(set) var deadline: Instant?
  public internal(set) var note = ""

  package init(deadline: Instant? = nil, note: String = "") {
    self.deadline = deadline
    self.note = note
  }

  public var message: WorkResponse.Drain { WorkResponse.Drain(deadlineTime: deadline, note: note) }

  func write(to record: inout RecordWriter) {
    record.time(deadline ?? .epoch)
    record.text(note)
  }

  init(from record: inout RecordReader) {
    let time = record.time()
    self.init(deadline: time == .epoch ? nil : time, note: record.text())
  }
}

/// The handlers for which a session's worker reported a version or a bundle.
package struct HandlerBuilds: Hashable, Sendable {
  private var handlers: [HandlerName] = []

  init() {}

  /// Truncates long texts instead of rejecting them, because earlier releases accepted any length.
  init(_ named: [HandlerName]) {
    let max = AttemptDetails.maxTextBytes
    handlers = named.filter { !$0.version.isEmpty || !$0.bundle.isEmpty }.map {
      HandlerName(
        name: $0.name.prefix(bytes: 1_024), version: $0.version.prefix(bytes: max),
        module: $0.module.prefix(bytes: max), bundle: $0.bundle.prefix(bytes: max))
    }
  }

  var isEmpty: Bool { handlers.isEmpty }

  /// Returns a handler's version. An exact entry takes precedence over a wildcard.
  func version(of name: String, in module: String) -> String {
    let found =
      handlers.first { $0.name == name && $0.module == module }
      ?? handlers.first { $0.name == "*" && ($0.module.isEmpty || $0.module == module) }
    return found?.version ?? ""
  }

  /// Returns a worker's list of handlers with their versions and bundles added. An empty `listed`
  /// means any handler.
  package func added(to listed: [HandlerName]) -> [HandlerName] {
    guard !isEmpty else { return listed }
    guard !listed.isEmpty else { return handlers + [HandlerName(name: "*")] }
    // Compare the joined form, because a session stores `module/name` as one string and the name
    // itself may contain a slash.
    func key(_ one: HandlerName) -> String {
      one.module.isEmpty ? one.name : "\(one.module)/\(one.name)"
    }
    let builds = Dictionary(handlers.map { (key($0), $0) }) { first, _ in first }
    return listed.map { builds[key($0)] ?? $0 }
  }

  func write(to record: inout RecordWriter) {
    record.number(handlers.count)
    for handler in handlers {
      for text in [handler.name, handler.version, handler.module, handler.bundle] {
        record.text(text)
      }
    }
  }

  init(from record: inout RecordReader) {
    for _ in 0..<record.items() {
      handlers.append(
        HandlerName(
          name: record.text(), version: record.text(), module: record.text(), bundle: record.text())
      )
    }
  }
}

extension StateMachine {
  /// Returns the host of a running execution. It is empty if the worker names no host and the job is
  /// not placed, because the record would only repeat the worker's name.
  package func host(of slot: Int32) -> String {
    if executions[slot].isWatched { return executions[slot].addedHost }
    if !sessions.rebooting.isEmpty, let reboot = executions[slot].reboot { return reboot.host }
    guard let index = sessions.index(of: executions[slot].session),
      executions[slot].placement != nil
        || jobs[version: executions[slot].version].requirements?.concernsHost == true
        || !sessions[index].capabilities.bootId.isEmpty
        || !sessions[index].host.isEmpty || sessions[index].hasNamedHost
    else { return "" }
    return executions[slot].addedHost.isEmpty
      ? sessions[index].hostLabel : executions[slot].addedHost
  }

  /// Returns the handler version that the worker of a running execution has reported.
  package func handlerVersion(of slot: Int32) -> String {
    guard let index = sessions.index(of: executions[slot].session), !sessions[index].builds.isEmpty
    else { return "" }
    let definition = jobs[version: executions[slot].version].definition
    return sessions[index].builds.version(of: definition.handler, in: definition.module)
  }
}

extension SessionState {
  /// Whether a crash report is about this session's worker. The id alone is not enough, because
  /// after a restore it may belong to another worker.
  public func matches(_ crash: CrashReport) -> Bool {
    crash.name == name && crash.host == host && crash.process == process
  }

  /// Returns the names of the fields in which a `Hello` that continues this session differs from
  /// the session.
  public func differences(from hello: Hello) -> [String] {
    func names(_ hello: Hello) -> [String] {
      hello.handlers.map { $0.module.isEmpty ? $0.name : "\($0.module)/\($0.name)" }
    }
    let placed = hello.placingHandlers(in: TeamName.owning(handlers.first ?? ""))
    let hello = names(placed) == handlers ? placed : hello
    let named = names(hello)
    let hasOtherBuilds = !builds.isEmpty && builds != HandlerBuilds(hello.handlers)
    let fields: KeyValuePairs<String, Bool> = [
      "name": !hello.name.isEmpty && hello.name != name,
      "version": !hello.version.isEmpty && hello.version != version,
      "queues": !hello.queues.isEmpty && hello.queues != queues,
      "handlers": !named.isEmpty && (!hello.anyHandler && named != handlers || hasOtherBuilds),
      "any_handler": hello.anyHandler && !handlers.isEmpty,
      "capacity": hello.capacity != 0 && hello.capacity != capacity,
      "labels": !hello.labels.isEmpty && hello.labels != labels,
      "isolation": !hello.isolation.isEmpty && hello.isolation != isolation,
      "host": !hello.host.isEmpty && hello.host != host,
      "process": hello.process != 0 && hello.process != process,
    ]
    return fields.filter(\.value).map(\.key)
  }
}
