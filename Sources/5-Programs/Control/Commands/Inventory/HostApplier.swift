internal import ArgumentParser
internal import Messages
internal import Units

/// Stores hosts, and waits for the tests of their connections.
struct HostApplier: ParsableArguments {
  typealias Test = (host: String, execution: String)

  @Flag(help: "Show the changes without making them or connecting to a host.") var dryRun = false
  @Flag(help: "Do not wait for the connection test.") var noWait = false

  /// Returns the definitions of the added hosts by name.
  static func stored(on cluster: Cluster) async throws -> [String: AddHostRequest] {
    definitions(of: try await HostList.read("", on: cluster).items)
  }

  static func definitions(of hosts: [Host]) -> [String: AddHostRequest] {
    hosts.reduce(into: [:]) { all, host in all[host.name] = host.definition }
  }

  func apply(
    _ hosts: [AddHostRequest], over stored: [String: AddHostRequest], retesting: Set<String> = [],
    on cluster: Cluster
  ) async throws {
    let done = try await store(hosts, over: stored, retesting: retesting, on: cluster)
    try await wait(for: done.tests, on: cluster)
  }

  /// - Parameters:
  ///   - retesting: the hosts to send even if they are unchanged, which tests them again.
  ///   - skipsRefused: whether to return the refusals of single hosts, instead of throwing the first.
  func store(
    _ hosts: [AddHostRequest], over stored: [String: AddHostRequest], retesting: Set<String> = [],
    skipsRefused: Bool = false, on cluster: Cluster
  ) async throws -> (tests: [Test], refusals: [Problem]) {
    var cluster = cluster
    cluster.printsWarnings = false
    var (tests, refusals, skipped) = ([Test](), [Problem](), Set<String>())
    // The first pass only validates, so that a mistake in a file changes no host.
    for isCheck in dryRun ? [true] : [true, false] {
      for var host in hosts where !skipped.contains(host.host) {
        let (name, changes) = (host.host, HostFile.changes(from: stored[host.host], to: host))
        (host.replace, host.validateOnly) = (stored[name] != nil, isCheck)
        if retesting.contains(name) || !changes.isEmpty {
          // Unchanged teams are left out, so that the request cannot undo a concurrent assignment.
          var request = host
          if let old = stored[name], host.owners == (old.owners ?? HostOwners()) {
            request.owners = nil
          }
          do {
            let answer: AddHostResponse = try await cluster.write(
              Methods.HostService.addHost, request)
            Terminal.warn(answer.warnings)
            // A host that has a worker is not tested.
            if !isCheck, !answer.testExecution.isEmpty {
              tests.append((name, answer.testExecution))
            }
          } catch var problem as Problem {
            if hosts.count > 1 { problem.message = "host '\(name)': \(problem.message)" }
            guard skipsRefused, problem.status == .data else { throw problem }
            skipped.insert(name)
            refusals.append(problem)
            continue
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
    return (tests, refusals)
  }

  /// Gives up when no test has ended for a minute.
  func wait(for tests: [Test], on cluster: Cluster) async throws {
    guard !noWait, !tests.isEmpty else { return }
    var (left, errors, progress) = (tests[...], [String](), ContinuousClock.now)
    var shown = Waiting.Reason.unspecified
    while let test = left.first {
      let host: Host = try await cluster.read(
        Methods.HostService.getHost, GetHostRequest(host: test.host))
      if host.awayReason == .noWorker {
        errors.append(
          "no connected worker can serve host '\(host.name)': check --via and --workers, and "
            + "that the workers have the launcher's program, such as ssh")
      } else if host.connectionTest?.execution != test.execution {
        if let error = host.connectionTest?.error, !error.isEmpty { errors.append(error) }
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
