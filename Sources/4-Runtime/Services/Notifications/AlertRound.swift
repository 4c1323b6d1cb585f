internal import Leader
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Reads the output of new failures, and proposes what `AlertPlanner` decides.
final class AlertRound {
  private let node: Node
  private var isBusy = false

  init(_ node: Node) { self.node = node }

  /// - Parameter minSources: how many sources must be waiting. The rounds about a large incident follow
  ///   each other at once, but a few jobs that keep failing wait for the caller's timer.
  func startIfDue(minSources: Int = 1) {
    guard !isBusy, node.readMachine({ $0.undecidedAlerts }) ?? 0 >= minSources else { return }
    isBusy = true
    read((node.readMachine { $0.failuresToCompare } ?? [])[...], []) { [self] logs in
      node.runInBackground {
        let outputs = logs.map { ($0.failure.jobId, FailureOutput(of: $0.failure, log: $0.pages)) }
        return Dictionary(outputs) { first, _ in first }
      } then: { [self] outputs in
        let cluster = node.status().cluster.description
        guard node.isLeading,
          let command = node.readMachine({ $0.decideAlerts(cluster: cluster, outputs: outputs) })
        else {
          isBusy = false
          return
        }
        // If this entry is lost, the facts remain for the next round.
        node.submit(command, for: nil) { [self] answer in
          isBusy = false
          if case .success = answer.result { startIfDue(minSources: 100) }
        }
      }
    }
  }

  private typealias Log = (failure: JobNotice, pages: [ListLogsResponse])

  /// Reads the first and the last page of each log. It does not ask the log bucket, because a slow bucket
  /// must not delay alerts.
  private func read(
    _ failures: ArraySlice<JobNotice>, _ logs: [Log], then done: @escaping ([Log]) -> Void
  ) {
    guard let failure = failures.first else { return done(logs) }
    func page(tail: Bool, then next: @escaping (ListLogsResponse) -> Void) {
      var request = failure.logRequest
      request.tail = tail
      node.query(Query(.listLogs, request.encoded()), .stale, for: nil) { next($0.logPage) }
    }
    page(tail: false) { [self] head in
      page(tail: true) { [self] in
        read(failures.dropFirst(), logs + [(failure, [head, $0])], then: done)
      }
    }
  }
}
