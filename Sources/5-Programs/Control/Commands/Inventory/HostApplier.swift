internal import ArgumentParser
internal import Messages
internal import Units

/// Stores hosts, and waits for the tests of their connections.
struct HostApplier: ParsableArguments {
  @Flag(help: "Show the changes without making them or connecting to a host.") var dryRun = false
  @Flag(help: "Do not wait for the connection test.") var noWait = false

  /// Returns the definitions of the added hosts by name.
  static func stored(on cluster: Cluster) async throws -> [String: AddHostRequest] {
    try await HostList.read("", on: cluster).items.reduce(into: [:]) { all, host in
      guard let connection = host.connection else { return }
      all[host.name] = AddHostRequest(host: host.name, labels: host.labels, connection: connection)
    }
  }

  /// - Parameter retests: whether to send unchanged hosts too, which tests them again.
  func apply(
    _ hosts: [AddHostRequest], over stored: [String: AddHostRequest], retests: Bool = false,
    on cluster: Cluster
  ) async throws {
    var cluster = cluster
    cluster.printsWarnings = false
    var (warnings, tests) = (Set<String>(), [(host: String, execution: String)]())
    // The first pass only validates, so that a mistake in a file changes no host.
    for isCheck in dryRun ? [true] : [true, false] {
      for var host in hosts {
        let (name, changes) = (host.host, HostFile.changes(from: stored[host.host], to: host))
        (host.replace, host.validateOnly) = (stored[name] != nil, isCheck)
        if retests || !changes.isEmpty {
          do {
            let answer: AddHostResponse = try await cluster.write(Methods.HostService.addHost, host)
            Terminal.warn(answer.warnings.filter { warnings.insert($0).inserted })
            if !isCheck { tests.append((name, answer.testExecution)) }
          } catch var problem as Problem where hosts.count > 1 {
            problem.message = "host '\(name)': \(problem.message)"
            throw problem
          }
        }
        guard isCheck == dryRun else { continue }
        let verb = (dryRun ? "would be " : "") + (host.replace ? "updated" : "added")
        Printer(format: cluster.output).tree(HostFile.entry(host), name: name) {
          ["host \(name) \(changes.isEmpty ? "unchanged" : verb)"]
            + (dryRun || host.replace ? changes.map { "  " + $0 } : [])
        }
      }
    }
    if !noWait, !tests.isEmpty { try await wait(for: tests, on: cluster) }
  }

  /// Gives up when no test has ended for a minute.
  private func wait(for tests: [(host: String, execution: String)], on cluster: Cluster)
    async throws
  {
    var (left, errors, progress) = (tests[...], [String](), ContinuousClock.now)
    var shown = Waiting.Reason.unspecified
    while let test = left.first {
      let host: Host = try await cluster.read(
        Methods.HostService.getHost, GetHostRequest(host: test.host))
      if host.awayReason == .noWorker {
        errors.append(
          "no connected worker can serve host '\(host.name)': check --via and --workers")
      } else if let result = host.connectionTest, result.execution != test.execution {
        if !result.error.isEmpty { errors.append(result.error) }
        progress = .now
      } else if progress.duration(to: .now) > .seconds(60) {
        errors.append(
          "the test of host '\(host.name)' has not ended: see execution \(test.execution)")
      } else {
        if let waiting = try? await cluster.execution(test.execution).waiting,
          [.held, .frozen, .queuePaused].contains(waiting.reason), shown != waiting.reason
        {
          shown = waiting.reason
          Terminal.printError("the connection test is waiting: \(waiting.detail)")
        }
        try await Task.sleep(for: .milliseconds(100))
        continue
      }
      left.removeFirst()
    }
    let count = NumberText.count(UInt64(tests.count), "connection test")
    if errors.isEmpty { return Terminal.printError("\(count) passed") }
    throw Problem(
      "\(errors.count) of \(count) did not pass", excerpt: errors,
      hint: "the settings are stored; 'clusterctl host update NAME' changes them and tests again",
      status: .failed)
  }
}
