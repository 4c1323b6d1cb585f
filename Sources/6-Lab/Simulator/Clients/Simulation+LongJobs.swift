import Definitions
import Messages
import Replica
import StateMachine
import Units

extension Simulation {
  /// How long attempts may continue without contact. Some worker silences and cluster outages are
  /// shorter than this, and some are longer.
  private static let withoutContact = TimeSpan.milliseconds(1_500)

  /// Whether the job that must not start twice is a command that says nothing about lost attempts.
  var worksByCommand: Bool { seed / 4 % 6 == 5 }

  /// In half of the runs, an operator lets the workload's job continue without contact, forbids
  /// starting it twice, or both. Scheduled executions keep short leases, so that sessions hold both
  /// kinds of lease.
  func restrictWork() {
    let (outlasts, isOnce) = ([1, 3].contains(seed / 4 % 6), [3, 5].contains(seed / 4 % 6))
    guard outlasts || isOnce, !clients.isClosing else { return }
    guard let leader, let version = nodes[leader].replicaBox?.summary.version,
      !worksByCommand || version.follows(.commandsStartOnce)
    else { return queue.add(.client(.restrictWork), at: now + .milliseconds(200)) }
    var request = UpdateJobRequest(job: Job(name: Clients.work))
    if outlasts {
      request.job?.timeouts = Timeouts(withoutContact: Simulation.withoutContact)
      request.updateMask.append("timeouts.without_contact")
    }
    if worksByCommand {
      // The default of an hour without contact would outlast the run.
      request.job?.command = "work"
      request.job?.timeouts = Timeouts(withoutContact: .zero)
      request.updateMask += ["handler", "command", "retry", "timeouts.without_contact"]
    } else if isOnce {
      request.job?.retry = RetryPolicy(retries: 0, onLost: .fail)
      request.updateMask += ["retry.retries", "retry.on_lost"]
    }
    ask(ClientCommands.keyed(.updateJob, "restrict", request.encoded()), .setup)
  }
}
