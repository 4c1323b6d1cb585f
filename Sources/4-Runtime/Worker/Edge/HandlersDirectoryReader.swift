import NIOCore
import NIOPosix

/// Prepares the attempts whose handlers are in the worker's handlers directory. That directory may
/// be on a network share, so the reader has its own thread: commands and modules still start if the
/// share hangs. Only used on the event loop.
final class HandlersDirectoryReader {
  typealias Completion = (Result<HandlerProgram, any Error>) -> Void

  private let eventLoop: any EventLoop
  private var pool: NIOThreadPool?
  /// The waiting attempts, at most one for each slot. The first is being read if `isReading` is
  /// true.
  private var waiting: [(plan: HandlerPlan, completion: Completion)] = []
  private var isReading = false

  init(eventLoop: any EventLoop) { self.eventLoop = eventLoop }

  // This does not wait for the thread, which may hang.
  deinit { pool?.shutdownGracefully { _ in } }

  /// Calls `completion` once, unless `abandon` is called first.
  func findProgram(of plan: HandlerPlan, completion: @escaping Completion) {
    waiting.append((plan, completion))
    readNext()
  }

  /// Fails an attempt that must stop immediately.
  func stopWaiting(_ token: UInt64) {
    let text =
      """
      the handler never started: the attempt was stopped while the worker was reading its \
      handlers directory; check whether that file system is hanging
      """
    finish(token, .failure(HandlerProgram.Refusal(description: text)))
  }

  /// Discards all waiting attempts, and returns their tokens.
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
