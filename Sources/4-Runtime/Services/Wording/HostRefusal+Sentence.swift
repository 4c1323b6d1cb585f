internal import Definitions
internal import StateMachine
internal import Units

extension HostRefusal {
  var sentence: String {
    switch rule {
    case .hostOnline:
      """
      host '\(name)' still has a connected worker: stop the worker first, or wait until the \
      cluster notices that it is gone
      """
    case .hostHasAttempts:
      """
      \(number == 1 ? "1 attempt still counts" : "\(number) attempts still count") as running \
      on host '\(name)': find them with 'clusterctl execution list --host \(name) --state \
      running', and end them with 'clusterctl execution abandon'
      """
    case .alreadyAdded:
      "host '\(name)' already exists with other settings: change it with 'clusterctl host update'"
    case .destinationInUse:
      "cannot change the address, account or secret of host '\(name)' while attempts run there, because "
        + "they could no longer be stopped: drain the host first"
    case .runInProgress:
      """
      cannot change the address of host '\(name)', because execution \(RecordID(number).text) has steps \
      left there: wait for it or cancel it. If the machine is the same, set its host_key first
      """
    case .labelsInUse:
      """
      cannot change the labels of host '\(name)', because execution \(RecordID(number).text) has steps \
      left that select it by them: wait for it or cancel it
      """
    case .hasOwnWorker:
      "host '\(name)' has its own worker: use another name, or stop the worker and forget the host"
    case .usersWithoutSSH:
      "host '\(name)' cannot allow further accounts, because only the launcher 'ssh' can switch to them"
    case .userNotAllowed:
      """
      host '\(name)' does not allow the command's user, and neither does another matching host: allow \
      the account with 'clusterctl host update \(name) --allow-user USER', or with the worker's \
      --worker-users
      """
    case .adminOnlyKey:
      "secret '\(name)' cannot be both admin-only and the key of a host: use --no-jobs instead"
    case .keyInUse:
      "the secret is the key of host '\(name)': give that host another key, or forget it first"
    case .notRunning:
      """
      execution \(name) has no running attempt to abandon: to end it, use 'clusterctl execution \
      cancel'. If it is a flow, 'clusterctl execution flow' lists its parts, which you can abandon
      """
    case .otherAttempt:
      "execution \(name) is now running attempt \(number), not the one in the request: check it again "
        + "before you abandon it"
    case .workerInContact:
      """
      worker '\(name)' is still in contact with the cluster: cancel the execution instead. If \
      the worker has only just died, try again shortly, or use --force to abandon the attempt \
      anyway
      """
    }
  }
}
