import Foundation
import Messages
import Testing
import Units

@testable import Services

@Suite struct ManifestWarningTests {
  @Test func limitThatNoWorkerEnforcesBringsAWarning() throws {
    let manifest = """
      {"capabilities": {"jobs": {"handlers": [
        {"name": "a", "resources": {"network": false, "memoryBytes": 1}},
        {"name": "flow", "steps": [{"name": "a"}], "concurrency": 1, "concurrencyPerKey": 1,
         "retries": 1},
        {"name": "b", "retries": 1, "isolation": "sandbox", "resources": {"network": false}}]},
       "events": {"listeners": [{"handler": "on.sh", "writablePaths": ["/srv"]}]}}}
      """
    let warnings = ModuleDeploys.ignoredKeyWarnings(in: try JSON(parsing: Bytes(manifest.utf8)))
    #expect(
      warnings.map { $0.message.components(separatedBy: " has no effect")[0] } == [
        "'a': resources.network", "'flow': retries", "'on.sh': writable_paths",
      ])
  }

  @Test(
    arguments: [
      ("fail-parent", false, #""needs":["b"]"#, true),
      ("fail-parent", true, #""needs":["b"]"#, false),
      ("continue", false, #""needs":["b"]"#, false),
      ("continue", true, #""needs":["a","b"]"#, true),
      ("fail-parent", false, #""needs":["b"],"when":"always""#, false),
    ] as [(String, Bool, String, Bool)])
  func aStepThatAFailureStepBlocksCausesAWarning(
    policy: String, allowsFailure: Bool, last: String, warns: Bool
  ) throws {
    let manifest = """
      {"capabilities":{"jobs":{"handlers":[{"name":"f","childPolicy":"\(policy)","steps":[
      {"name":"a","allowFailure":\(allowsFailure)},{"name":"b","needs":["a"],"when":"failure"},
      {"name":"c",\(last)}]}]}}}
      """
    let warnings = ModuleDeploys.ignoredKeyWarnings(in: try JSON(parsing: Bytes(manifest.utf8)))
    #expect(warnings.map { $0.message.contains("step 'c' is skipped") } == (warns ? [true] : []))
  }

  @Test func eachUnknownOptionOfAShippedLauncherCausesOneWarning() throws {
    let manifest = """
      {"capabilities": {"jobs": {"handlers": [
        {"name": "a", "launcher": "ssh", "launcherOptions": {"prot": "22"}, "steps": [
          {"name": "b", "command": "id", "launcherOptions": {"host": "db1"}},
          {"name": "c", "command": "id", "launcher": "podman", "launcherOptions": {"host": "db1"}},
          {"name": "d", "command": "id", "launcher": "own", "launcherOptions": {"any": "1"}}]}]}}}
      """
    let warnings = ModuleDeploys.ignoredKeyWarnings(in: try JSON(parsing: Bytes(manifest.utf8)))
    try #require(warnings.count == 2)
    #expect(warnings[0].message.contains("'ssh' has no option 'prot'"))
    #expect(warnings[1].message.contains("'podman' has no option 'host'"))
  }

  @Test(arguments: ["ssh", "podman", "http"])
  func knownOptionsAreThoseOfTheShippedLauncher(name: String) throws {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let script = try String(contentsOfFile: "/\(root)/cluster/launchers/\(name)", encoding: .utf8)
    #expect(script.contains("allow_options \(Job.shippedOptions[name] ?? "")\n"))
  }
}
