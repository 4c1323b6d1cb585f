import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  func describe(_ added: AddedHost, remote: [Int32], in host: inout Host) {
    let servers = sessions.sessions.filter { $0.silentSince == nil && serves($0, added) }
    host.workers = Array(Set(servers.map(\.name)).sorted().prefix(Self.maxNamesPerHost))
    host.capacity = servers.reduce(host.capacity) { $0 &+ $1.capacity }
    host.running &+= UInt32(clamping: attempts(onAddedHost: added.name, remote: remote).count)
    host.awayReason = awayReason(of: added) ?? .unspecified
    if servers.isEmpty { host.awayTime = nil }
    (host.createTime, host.connection) = (added.status.added, added.connection)
    host.connectionTest = ConnectionTest(
      execution: Rendering.text(added.status.test), endTime: added.status.lastTest,
      error: Rendering.problem(of: added, in: self) ?? "", hostKey: added.status.hostKey)
  }
}

extension Rendering {
  /// Explains why an added host cannot be used, or returns nil if it can.
  static func problem(of host: AddedHost, in machine: StateMachine) -> String? {
    guard let reason = machine.awayReason(of: host) else { return nil }
    if reason == .noWorker {
      let selector = host.workerSelector.map { ", match '\($0.text)'," } ?? ""
      return """
        no connected worker can serve host '\(host.name)': a worker must \
        offer the launcher '\(host.connection.launcher)'\(selector) and have an unrestricted worker role
        """
    }
    guard host.status.lastTest != nil else {
      return "the connection to host '\(host.name)' has not been tested yet"
    }
    let cause = host.status.error.isEmpty ? "the host did not respond in time" : host.status.error
    return "the connection test of host '\(host.name)' failed: \(cause)"
  }

  /// Explains why no stand-in exists for the added hosts that a kind selects, if it selects any.
  static func problem(ofHostsFor kind: ReadyIndex.KindName, in machine: StateMachine) -> String? {
    if let host = machine.addedHosts(for: kind).first { return problem(of: host, in: machine) }
    return machine.addedHosts(selectedBy: kind).first {
      machine.permits(hostOf: $0.identity, in: kind.module)
    }.map {
      "host '\($0.name)' runs only jobs of the modules that may use secret '\($0.connection.secret)'"
    }
  }

  static func bootWarning(ofJob job: Int32, in machine: StateMachine) -> String? {
    let hosts = machine.bootKind(of: job).map { kind in
      machine.addedHosts(selectedBy: kind).filter {
        machine.permits(hostOf: $0.identity, in: kind.module)
      }
    }
    return hosts?.first { $0.status.test == .none && $0.status.nextTest == nil }.map {
      "the job will not run when host '\($0.name)' boots, because its last connection test returned no "
        + "boot ID: repeat the test with 'clusterctl host update \($0.name)', or install a worker there"
    }
  }

  static func words(forAddedHost gap: Requirements.Gap) -> String {
    switch gap {
    case .user(let user):
      "does not run commands as user '\(user)': allow that account with --allow-user"
    case .launcher(let name):
      "has its own launcher, so a job there cannot use the launcher '\(name)'"
    case .limits:
      """
      has no worker of its own, so it cannot enforce resource limits: remove them, and use ulimit in the \
      command
      """
    case .feature(let feature) where feature != .commands:
      "has no worker of its own, so it does not support the feature '\(feature.rawValue)'"
    default: "has no worker of its own, so it runs only commands"
    }
  }

  static func warnings(
    aboutAdding host: AddedHost, reserving key: String?, isNew: Bool, in machine: StateMachine
  ) -> [String] {
    var warnings: [String] = []
    if let key {
      warnings.append("secret '\(key)' becomes a host's key, which jobs cannot read (--no-jobs)")
    } else if let key = machine.secrets[host.connection.secret], !key.definition.noJobs {
      warnings.append(
        "jobs can read the key: once none needs it, run 'clusterctl secret update \(key.name) --no-jobs'"
      )
    }
    if !machine.sessions(onHost: host.name).isEmpty, !machine.hasOwnWorker(host: host.name) {
      warnings.append("host '\(host.name)' also has a worker, which counts as the same machine")
    } else if isNew, machine.hasOwnWorker(host: host.name) {
      warnings.append(
        "host '\(host.name)' has a worker, which gets the labels; the connection is not used")
    }
    return warnings
  }

  static func warnings(aboutKeeping host: String, without labels: [Label], _ machine: StateMachine)
    -> [String]
  {
    let lost = labels.isEmpty ? "" : " and the labels " + labels.map(\.key).joined(separator: ", ")
    return [
      "host '\(host)' has lost its connection\(lost), but stays, because it has a worker: to remove the "
        + "host, stop the worker and run 'clusterctl host forget \(host)'"
    ]
  }
}
