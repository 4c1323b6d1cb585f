import Definitions
import Foundation
import Messages
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct ManifestWarningTests {
  private func warnings(about manifest: String) throws -> [Warning] {
    let bytes = Bytes(manifest.utf8)
    let jobs = ParsedManifest(bytes, at: StateMachine.newestVersion).jobs
    try #require(!jobs.isEmpty)
    return ModuleDeploys.ignoredKeyWarnings(about: jobs, in: try JSON(parsing: bytes))
  }

  @Test func aStatedDefaultThatAFlowCannotUseBringsAWarning() throws {
    let manifest = """
      {"name": "m", "capabilities": {"jobs": {"handlers": [
        {"name": "a", "handler": "a", "retries": 3},
        {"name": "flow", "steps": [{"name": "a"}], "concurrency": 1, "retries": 3}]}}}
      """
    let subjects = try warnings(about: manifest).map { $0.message.prefix(21) }
    #expect(subjects == ["'flow': retry.retries"])
  }

  @Test func eachUnknownOptionOfAShippedLauncherCausesOneWarning() throws {
    let manifest = """
      {"name": "m", "capabilities": {"jobs": {"handlers": [
        {"name": "a", "launcher": "ssh", "launcherOptions": {"prot": "22"}, "steps": [
          {"name": "b", "command": "id", "launcherOptions": {"host": "db1"}},
          {"name": "c", "command": "id", "launcher": "podman", "launcherOptions": {"host": "db1"}},
          {"name": "d", "command": "id", "launcher": "own", "launcherOptions": {"any": "1"}}]}]}}}
      """
    let warnings = try warnings(about: manifest)
    try #require(warnings.count == 2)
    #expect(warnings[0].message.contains("'ssh' has no option 'prot'"))
    #expect(warnings[1].message.contains("'podman' has no option 'host'"))
  }

  @Test(arguments: ["ssh", "podman", "kubernetes", "http"])
  func knownOptionsAreThoseOfTheShippedLauncher(name: String) throws {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let script = try String(contentsOfFile: "/\(root)/cluster/launchers/\(name)", encoding: .utf8)
    #expect(script.contains("allow_options \(Job.shippedOptions[name] ?? "")\n"))
  }
}
