import Masking
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Runs the `stop` and `check` calls of launchers under the supervisor, with the user and the isolation
/// of their jobs. Only used on the event loop.
final class StopProcesses {
  /// Receives nil after a success, and otherwise the error with its secrets masked.
  typealias Completion = (String?) -> Void

  private struct Call {
    var plan: HandlerPlan
    let completion: Completion
    var output: Bytes = []
  }

  private static let timeout = TimeSpan.minutes(1)
  private static let maxRunning = 32

  private let supervisor: SupervisorLink
  private let pool: NIOThreadPool
  private let eventLoop: any EventLoop
  /// Nil while no supervisor is ready.
  private var scratch: ScratchSpace?
  private var waiting: [Call] = []
  /// The running calls, by their attempt number in the supervisor.
  private var running: [UInt64: Call] = [:]
  private var lastNumber = TrialAttempt.number

  init(supervisor: SupervisorLink, pool: NIOThreadPool, eventLoop: any EventLoop) {
    self.supervisor = supervisor
    self.pool = pool
    self.eventLoop = eventLoop
  }

  func run(_ plan: HandlerPlan, completion: @escaping Completion) {
    waiting.append(Call(plan: plan, completion: completion))
    startWaiting()
  }

  func supervisorReady(_ scratch: ScratchSpace?) {
    self.scratch = scratch
    startWaiting()
  }

  /// The next supervisor repeats the calls that were running.
  func supervisorEnded() {
    waiting += running.values
    (scratch, running) = (nil, [:])
  }

  /// Handles the report if it is about one of these calls, and returns whether it was.
  func receive(_ report: SupervisorReport) -> Bool {
    switch report {
    case .output(let number, let stream, _, _, let bytes) where running[number] != nil:
      if stream == .error { running[number]?.output += bytes }
    case .refused(let number, let message) where running[number] != nil: finish(number, message)
    case .ended(let exit) where running[exit.attempt] != nil:
      if exit.reason == .timedOut {
        finish(exit.attempt, "timed out after \(Self.timeout)")
      } else if exit.signal != 0 {
        finish(exit.attempt, "killed by signal \(exit.signal)")
      } else {
        finish(exit.attempt, exit.exitCode == 0 ? nil : "exit code \(exit.exitCode)")
      }
    default: return false
    }
    return true
  }

  private func startWaiting() {
    while let scratch, running.count < Self.maxRunning, !waiting.isEmpty {
      lastNumber += 1
      var call = waiting.removeFirst()
      (call.plan.grant.token, call.plan.deadline) = (lastNumber, BootClock.now + Self.timeout)
      (call.plan.grant.timeout, call.plan.grant.killGrace) = (Self.timeout, .zero)
      running[lastNumber] = call
      let (number, plan) = (lastNumber, call.plan)
      pool.runIfActive(eventLoop: eventLoop) {
        try plan.prepare(plan.launcherProgram(), in: scratch.make(number)).start
      }.assumeIsolated().whenComplete { [weak self] result in
        guard let self, running[number] != nil else { return }
        switch result {
        case .success(var start):
          (start.limits.output, start.limits.outputTail) = (.kibibytes(64), .zero)
          start.limits.unconsumedOutput = .zero
          supervisor.send(.start(start))
        case .failure(let error): finish(number, "\(error)")
        }
      }
    }
  }

  private func finish(_ number: UInt64, _ failure: String?) {
    guard let call = running.removeValue(forKey: number), let scratch else { return }
    let (plan, output) = (call.plan, call.output)
    pool.runIfActive(eventLoop: eventLoop) { () -> String? in
      try? scratch.remove(number)
      guard let failure else { return nil }
      let text = Masker(plan.secrets.values, plan.lease.masking)
        .mask(String(decoding: output, as: UTF8.self), isCut: output.last != UInt8(ascii: "\n"))
      let line = text.split(whereSeparator: \.isNewline).last.map { ": \($0)" } ?? ""
      let printable = (failure + line).unicodeScalars.filter {
        $0.properties.generalCategory != .control
      }
      return String(printable).prefix(bytes: ReportRules.maxProgressMessageBytes)
    }.assumeIsolated().whenSuccess { call.completion($0) }
    startWaiting()
  }
}
