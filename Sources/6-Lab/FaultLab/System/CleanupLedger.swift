internal import Glibc
internal import Synchronization
internal import Units

/// Lists everything that a run has created and not yet removed, in a file that is synced before
/// each creation. If the harness is killed, the file remains, and `failover clean` or the next run
/// removes what it lists.
///
/// There is one file for each run, named after the process that owns it. Each line is `made KIND
/// WORDS` or `undone KIND WORDS`, and a path takes the rest of its line. Processes are listed with
/// their start time, so that a reused pid is never killed.
public final class CleanupLedger: Sendable {
  public enum Item: Hashable, Sendable, CustomStringConvertible {
    case process(Int32, started: UInt64)
    case directory(String)

    public var description: String {
      switch self {
      case .process(let pid, let started): "process \(pid) \(started)"
      case .directory(let path): "directory \(path)"
      }
    }

    init?(_ words: [Substring]) {
      switch (words.first, words.count) {
      case ("process", 3):
        guard let pid = Int32(words[1]), let started = UInt64(words[2]) else { return nil }
        self = .process(pid, started: started)
      // A path may contain spaces.
      case ("directory", 2...): self = .directory(words.dropFirst().joined(separator: " "))
      default: return nil
      }
    }
  }

  /// The directory of ledgers: `$XDG_STATE_HOME/carillon/failover`, or the equivalent in the home
  /// directory if that variable is not set.
  public static var home: String {
    if let state = System.variable("XDG_STATE_HOME") { return state + "/carillon/failover" }
    return (System.variable("HOME") ?? "/tmp") + "/.local/state/carillon/failover"
  }

  public let path: String
  private let open = Mutex<[Item]>([])

  /// The process that owns a ledger, as seen from outside the run's namespaces.
  public struct Owner: Hashable, Sendable {
    var pid: Int32
    var started: UInt64

    /// The calling process. Read this before the process enters its own namespaces.
    public static var current: Owner {
      Owner(pid: System.processID, started: System.startTime(of: System.processID) ?? 0)
    }
  }

  public init(folder: String = CleanupLedger.home, owner: Owner) throws {
    do { try System.makeDirectory(folder) } catch {
      throw LabError(
        error.code,
        """
        \(error): failover keeps its cleanup records there; set XDG_STATE_HOME to use another \
        directory
        """)
    }
    path = "\(folder)/\(owner.pid)-\(owner.started).ledger"
    try System.write("", to: path, syncing: true)
  }

  /// Records an item before it is created.
  public func willMake(_ item: Item) throws {
    if case .directory(let path) = item, path.contains("\n") {
      throw LabError(
        .usage, "invalid path '\(path)': it must not contain a line break")
    }
    open.withLock { $0.append(item) }
    try System.write("made \(item)\n", to: path, appending: true, syncing: true)
  }

  /// Records that an item was undone.
  public func undone(_ item: Item) {
    open.withLock { $0.removeAll { $0 == item } }
    _ = try? System.write("undone \(item)\n", to: path, appending: true)
  }

  // MARK: Signals

  private let signalCleanup = Mutex<(@Sendable () async -> Void)?>(nil)

  private final class Flag: Sendable { let isSet = Atomic(false) }

  /// Sets the cluster cleanup that must run before a signal ends this process, or nil for none.
  func setSignalCleanup(_ body: (@Sendable () async -> Void)?) {
    signalCleanup.withLock { $0 = body }
  }

  /// Called when a signal ends the process. Runs the cleanup in the cluster, for at most five
  /// seconds, and then undoes everything else.
  public func interrupted() {
    if let body = signalCleanup.withLock({ $0 }) {
      let flag = Flag()
      Task {
        await body()
        flag.isSet.store(true, ordering: .releasing)
      }
      for _ in 0..<500 where !flag.isSet.load(ordering: .acquiring) {
        System.pause(.milliseconds(10))
      }
    }
    close()
  }

  private let closing = Mutex(())

  /// Undoes everything that is left, newest first, and deletes the ledger. A second caller, such as
  /// a signal handler, waits for the first, since the process exits afterwards.
  public func close() {
    closing.withLock { _ in
      let left = open.withLock { items in
        defer { items = [] }
        return items
      }
      for item in left.reversed() { CleanupLedger.undo(item) }
      unsafe unlink(path)
    }
  }

  /// Undoes one item, including anything that is mounted inside it.
  func undo(_ item: Item) {
    CleanupLedger.undo(item)
    if case .directory(let path) = item, System.exists(path) { return }
    undone(item)
  }

  // MARK: After a crash

  /// Returns the items that a dead run's ledger lists as still existing, oldest first.
  static func leftovers(in text: String) -> [Item] {
    var items: [Item] = []
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ", omittingEmptySubsequences: false)
      guard let verb = words.first, let item = Item(Array(words.dropFirst())) else { continue }
      if verb == "made" { items.append(item) }
      if verb == "undone" { items.removeAll { $0 == item } }
    }
    return items
  }

  /// Undoes everything that dead runs have left behind.
  ///
  /// - Returns: a description of each item that was undone.
  public static func clean(folder: String = CleanupLedger.home) -> [String] {
    var undone: [String] = []
    for name in System.list(folder) where name.hasSuffix(".ledger") {
      let owner = name.dropLast(".ledger".count).split(separator: "-")
      guard owner.count == 2, let pid = Int32(owner[0]), let started = UInt64(owner[1]) else {
        continue
      }
      guard System.startTime(of: pid) != started else { continue }
      let path = "\(folder)/\(name)"
      for item in leftovers(in: System.text(path) ?? "").reversed() where undo(item) {
        undone.append("\(item)")
      }
      unsafe unlink(path)
    }
    return undone
  }

  /// Starts a process that waits until the owner has exited for any reason, and then undoes what is
  /// left. Must be called before any thread is started, and outside the run's namespaces.
  public static func watch(over owner: Owner) {
    var environment: [String: String] = [:]
    environment["XDG_STATE_HOME"] = System.variable("XDG_STATE_HOME")
    do {
      _ = try System.spawn(
        ["/proc/self/exe", "watch", String(owner.pid), String(owner.started)],
        environment: environment)
    } catch {
      System.printError(
        "failover: cannot start the process that cleans up after a kill -9: \(error)")
    }
  }

  /// The work of the process that `watch(over:)` starts.
  public static func waitAndClean(pid: Int32, started: UInt64) {
    while System.startTime(of: pid) == started { System.pause(.milliseconds(100)) }
    _ = clean()
  }

  /// Calls `clean` and reports what it undid on standard error. Must be called outside the run's
  /// namespaces, since the processes of other runs are invisible inside them.
  public static func cleanFirst() {
    for line in clean() { System.printError("cleaned up after a killed run: \(line)") }
  }

  /// Decodes a path from the kernel's list of mounts, in which whitespace and backslashes are
  /// written as three octal digits.
  static func unescaped(_ word: Substring) -> String {
    var bytes: [UInt8] = []
    var rest = word.utf8[...]
    while let byte = rest.popFirst() {
      let digits = rest.prefix(3)
      let value = digits.reduce(0) { $0 * 8 + Int($1) - 48 }
      if byte == 92, digits.count == 3, digits.allSatisfy({ (48...55).contains($0) }), value < 256 {
        bytes.append(UInt8(value))
        rest = rest.dropFirst(3)
      } else {
        bytes.append(byte)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Undoes one item. Returns whether there was anything to undo.
  @discardableResult
  private static func undo(_ item: Item) -> Bool {
    switch item {
    case .process(let pid, let started):
      guard System.startTime(of: pid) == started else { return false }
      System.signal(pid, SIGKILL)
      return true
    case .directory(let path):
      guard path.split(separator: "/").count >= 2, path.contains("failover."),
        System.exists(path)
      else { return false }
      for line in (System.text("/proc/self/mounts") ?? "").split(separator: "\n") {
        let words = line.split(separator: " ")
        guard words.count > 1 else { continue }
        let mounted = CleanupLedger.unescaped(words[1])
        guard mounted.hasPrefix(path + "/") else { continue }
        unsafe umount2(mounted, Int32(MNT_DETACH))
      }
      // A process that is about to end may still be writing.
      for _ in 0..<50 where System.exists(path) {
        System.remove(path)
        System.pause(.milliseconds(5))
      }
      return true
    }
  }
}
