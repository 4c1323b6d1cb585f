import Functions
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Compiles the TypeScript handlers of bundles, each once, however many attempts wait for it. Only used
/// on the event loop.
///
/// The compiler runs under the supervisor like a handler, because an import can name any path: it
/// must not see what handlers may not.
final class Compilations {
  struct Request: Sendable {
    var file: String
    var bundle: String
    /// Where the result goes, from `BundleStore.compiledDirectory`.
    var directory: String
  }

  /// The directory with the result, or why there is none.
  typealias Completion = (Result<String, any Error>) -> Void

  private struct Compilation {
    let request: Request
    let scratch: ScratchSpace
    /// By the token of the attempt.
    var waiting: [UInt64: Completion]
    var output: Bytes = []
  }

  private static let timeout = TimeSpan.minutes(2)

  private let supervisor: SupervisorLink
  private let store: BundleStore
  private let pool: NIOThreadPool
  private let eventLoop: any EventLoop
  private let path: String
  /// By the supervisor's number for each. These count down, so that none is a lease's token.
  private var running: [UInt64: Compilation] = [:]
  private var nextNumber = UInt64.max

  init(
    supervisor: SupervisorLink, store: BundleStore, pool: NIOThreadPool, eventLoop: any EventLoop,
    path: String
  ) {
    self.supervisor = supervisor
    self.store = store
    self.pool = pool
    self.eventLoop = eventLoop
    self.path = path
  }

  /// Calls `completion` once, unless the supervisor ends first.
  func compile(
    _ request: Request, in scratch: ScratchSpace, for token: UInt64,
    completion: @escaping Completion
  ) {
    if let number = running.first(where: { $0.value.request.directory == request.directory })?.key {
      running[number]?.waiting[token] = completion
      return
    }
    let (number, store, path) = (nextNumber, store, path)
    nextNumber -= 1
    running[number] = Compilation(request: request, scratch: scratch, waiting: [token: completion])
    pool.runIfActive(eventLoop: eventLoop) { () -> HandlerStart? in
      if store.isIntact(request.directory) { return nil }
      return try Compilations.start(request, number, in: scratch.make(number), path: path)
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, running[number] != nil else { return }
      switch result {
      case .success(let start?): supervisor.send(.start(start))
      case .success(nil): finish(number, nil)
      case .failure(let error): finish(number, error)
      }
    }
  }

  /// The hashes of the bundles that compilers read, also for attempts that have ended.
  var bundles: [String] {
    running.values.compactMap { $0.request.bundle.split(separator: "/").last.map(String.init) }
  }

  /// Answers an attempt that has to end at once. The compiler goes on, for the next one.
  func stopWaiting(_ token: UInt64) {
    for number in running.keys {
      let completion = running[number]?.waiting.removeValue(forKey: token)
      let text = "the handler never started: the attempt was ended while the worker compiled it"
      completion?(.failure(HandlerProgram.Refusal(description: text)))
    }
  }

  /// Forgets all compilations, since the supervisor has ended. Returns the attempts that waited.
  func abandon() -> [UInt64] {
    defer { running = [:] }
    return running.values.flatMap(\.waiting.keys)
  }

  /// Returns whether the report is about a compilation.
  func receive(_ report: SupervisorReport) -> Bool {
    switch report {
    case .started(let number, _) where running[number] != nil: break
    case .warning(let number, _) where running[number] != nil: break
    case .output(let number, _, _, _, let bytes) where running[number] != nil:
      running[number]?.output += bytes
    case .refused(let number, let message) where running[number] != nil:
      finish(number, HandlerProgram.Refusal(description: message))
    case .ended(let exit) where running[exit.attempt] != nil: ended(exit)
    default: return false
    }
    return true
  }

  private func ended(_ exit: HandlerExit) {
    let (number, store) = (exit.attempt, store)
    guard let compilation = running[number] else { return }
    guard exit.reason == .exited, exit.exitCode == 0 else {
      return finish(number, Compilations.refusal(compilation, exit))
    }
    let (directory, folder) = (
      compilation.request.directory, "\(compilation.scratch.root)/\(number)"
    )
    pool.runIfActive(eventLoop: eventLoop) {
      try store.addCompiled(directory, from: folder, number: number)
    }.assumeIsolated().whenComplete { [weak self] result in
      if case .failure(let error) = result {
        self?.finish(number, error)
      } else {
        self?.finish(number, nil)
      }
    }
  }

  private func finish(_ number: UInt64, _ error: (any Error)?) {
    guard let compilation = running.removeValue(forKey: number) else { return }
    let scratch = compilation.scratch
    // The next start of the worker removes what stays.
    pool.submit { _ in try? scratch.remove(number) }
    for token in compilation.waiting.keys.sorted() {
      compilation.waiting[token]?(
        error.map { .failure($0) } ?? .success(compilation.request.directory))
    }
  }

  private static func start(
    _ request: Request, _ number: UInt64, in folder: String, path: String
  ) throws -> HandlerStart {
    var limits = HandlerLimits()
    limits.output = .kibibytes(64)
    // esbuild starts a thread for each core, and reads many files at once.
    (limits.processes, limits.openFiles) = (2_048, 0)
    limits.finishing = .zero
    var start = HandlerStart(
      attempt: number,
      arguments: try Launcher.compile(request.file, in: request.bundle, into: folder),
      environment: ["PATH=\(path)", "HOME=\(folder)", "TMPDIR=\(folder)"], directory: folder,
      limits: limits, deadline: BootClock.now + timeout, grace: .zero)
    (start.scratch, start.readable) = (folder, [request.bundle])
    return start
  }

  private static func refusal(_ compilation: Compilation, _ exit: HandlerExit)
    -> HandlerProgram.Refusal
  {
    let lines = String(decoding: compilation.output, as: UTF8.self).split(separator: "\n")
    let printed = lines.joined(separator: "; ").prefix(bytes: 1_000)
    if exit.reason == .exited, exit.exitCode == Launcher.mistakeStatus {
      return HandlerProgram.Refusal(description: printed)
    }
    let why =
      exit.reason == .timedOut
      ? "that took longer than \(timeout)" : printed.isEmpty ? "the compiler was ended" : printed
    return HandlerProgram.Refusal(
      description: "\(compilation.request.file) cannot be compiled: \(why)")
  }
}
