import Functions
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Compiles the TypeScript handlers and the Python files of bundles, once however many attempts are
/// waiting. Only used on the event loop.
///
/// The compiler runs under the supervisor like a handler, because an import can name any path and
/// the compiler must not see files that are hidden from handlers.
final class Compilations {
  struct Request: Sendable {
    var file: String
    var bundle: String
    /// The output directory, from `BundleStore.compiledDirectory`.
    var directory: String
  }

  /// Receives the output directory, or the reason why the compilation failed.
  typealias Completion = (Result<String, any Error>) -> Void

  private struct Compilation {
    let request: Request
    let scratch: ScratchSpace
    /// The completions of the waiting attempts, by token.
    var waiting: [UInt64: Completion]
    var output: Bytes = []
  }

  private static let timeout = TimeSpan.minutes(2)

  private let supervisor: SupervisorLink
  private let store: BundleStore
  private let pool: NIOThreadPool
  private let eventLoop: any EventLoop
  private let path: String
  /// The running compilations, by their attempt number in the supervisor. These numbers count down,
  /// so that they never collide with a lease token.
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

  /// Calls the completion of each waiting attempt once, unless the supervisor exits first.
  func compile(
    _ request: Request, in scratch: ScratchSpace, for waiting: [UInt64: Completion]
  ) {
    if let number = running.first(where: { $0.value.request.directory == request.directory })?.key {
      running[number]?.waiting.merge(waiting) { $1 }
      return
    }
    let (number, store, path) = (nextNumber, store, path)
    nextNumber -= 1
    running[number] = Compilation(request: request, scratch: scratch, waiting: waiting)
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

  /// The hashes of the bundles that compilers are reading, even if the attempts have already ended.
  var bundles: [String] {
    running.values.compactMap { $0.request.bundle.split(separator: "/").last.map(String.init) }
  }

  func isAwaited(by token: UInt64) -> Bool { running.values.contains { $0.waiting[token] != nil } }

  /// Fails an attempt that must stop immediately. The compiler continues, so that the next attempt
  /// can use its output.
  func stopWaiting(_ token: UInt64) {
    for number in running.keys {
      let completion = running[number]?.waiting.removeValue(forKey: token)
      let text = """
        the handler never started: the attempt was stopped while the worker was compiling the \
        handler
        """
      completion?(.failure(HandlerProgram.Refusal(description: text)))
    }
  }

  /// Discards all compilations after the supervisor has exited. Returns the tokens of the attempts
  /// that were waiting.
  func abandon() -> [UInt64] {
    defer { running = [:] }
    return running.values.flatMap(\.waiting.keys)
  }

  /// Handles the report if it is about a compilation, and returns whether it was.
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
    let (request, folder) = (compilation.request, "\(compilation.scratch.root)/\(number)")
    pool.runIfActive(eventLoop: eventLoop) {
      try store.addCompiled(request, from: folder, number: number)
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
    // If the removal fails, the worker tries again at its next start.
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
      ? "the compiler timed out after \(timeout)"
      : printed.isEmpty ? "the compiler was terminated" : printed
    return HandlerProgram.Refusal(
      description: "cannot compile \(compilation.request.file): \(why)")
  }
}
