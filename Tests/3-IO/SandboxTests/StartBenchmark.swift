import Sandbox
import Testing
import Units

/// `CARILLON_BENCHMARK=1 tools/test SandboxTests StartBenchmark`
@Suite(.serialized, .enabled(if: HostFiles.variable("CARILLON_BENCHMARK") != nil, "on request"))
struct StartBenchmark {
  /// From the command to start `/bin/true` to the report of its end. The modes take turns, so that a
  /// busy moment hits all of them.
  @Test(arguments: TestHost.User.allCases)
  func costOfIsolation(_ user: TestHost.User) throws {
    let host = try TestHost(user)
    let (plain, node) = try (host.node("n2", isolates: false), host.node())
    let modes = [("none", plain, nil), ("host", node, nil), ("sandbox", node, SandboxPolicy())]
    var times: [String: [Int64]] = [:]
    for _ in 0..<200 {
      for (name, fixture, sandbox) in modes {
        let began = BootClock.now
        let end = try fixture.end(of: fixture.start(["/bin/true"]) { $0.place(sandbox: sandbox) })
        times[name, default: []].append((BootClock.now - began).microseconds)
        try #require(end.exitCode == 0)
      }
    }
    for (name, _, _) in modes {
      let sorted = times[name, default: []].sorted()
      print("\(user), \(name): median \(sorted[100]) µs, 90th percentile \(sorted[180]) µs")
    }
  }
}
