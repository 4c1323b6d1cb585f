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
}
