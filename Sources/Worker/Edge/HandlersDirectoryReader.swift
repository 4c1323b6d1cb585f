import NIOCore
import NIOPosix

/// Prepares the attempts whose handlers are in the worker's directory of handlers. That directory may
/// be on a network share, so this has a thread of its own: if the share hangs, commands and modules
/// still start. Only used on the event loop.
final class HandlersDirectoryReader {
  typealias Completion = (Result<HandlerProgram, any Error>) -> Void

  private let eventLoop: any EventLoop
  private var pool: NIOThreadPool?
  /// The first one is being read if `isReading`. There is at most one for each slot.
  private var waiting: [(plan: HandlerPlan, completion: Completion)] = []
  private var isReading = false

  init(eventLoop: any EventLoop) { self.eventLoop = eventLoop }

  // This does not wait for the thread, which may hang.
  deinit { pool?.shutdownGracefully { _ in } }

  /// Calls `completion` once, unless `abandon` comes first.
  func findProgram(of plan: HandlerPlan, completion: @escaping Completion) {
    waiting.append((plan, completion))
    readNext()
  }

  /// Answers an attempt that has to end at once.
  func stopWaiting(_ token: UInt64) {
    let text =
      "the handler never started: the attempt was ended while the worker read its directory "
      + "of handlers; check whether that file system hangs"
    finish(token, .failure(HandlerProgram.Refusal(description: text)))
  }

  /// Forgets all attempts, and returns them.
  func abandon() -> [UInt64] {
    defer { waiting = [] }
    return waiting.map(\.plan.grant.token)
  }

  private func finish(_ token: UInt64, _ result: Result<HandlerProgram, any Error>) {
    guard let index = waiting.firstIndex(where: { $0.plan.grant.token == token }) else { return }
    waiting.remove(at: index).completion(result)
  }

  private func readNext() {
    guard !isReading, let plan = waiting.first?.plan else { return }
    if pool == nil {
      pool = NIOThreadPool(numberOfThreads: 1)
      pool?.start()
    }
    isReading = true
    pool?.runIfActive(eventLoop: eventLoop) { try plan.program() }.assumeIsolated()
      .whenComplete { [weak self] result in
        self?.isReading = false
        self?.finish(plan.grant.token, result)
        self?.readNext()
      }
  }
}
