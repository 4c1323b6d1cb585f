import Foundation
import Testing
import Units

@testable import Services

@Suite struct ManifestWarningTests {
  @Test func limitThatNoWorkerEnforcesBringsAWarning() {
    let manifest = """
      {"capabilities": {"jobs": {"handlers": [
        {"name": "a", "resources": {"network": false, "memoryBytes": 1}},
        {"name": "b", "resources": {"network": true}}]},
       "events": {"listeners": [{"handler": "on.sh", "resources": {"scratchBytes": "5MiB"}}]}}}
      """
    let warnings = ModuleDeploys.idleKeyWarnings(in: Bytes(manifest.utf8))
    #expect(
      warnings.map { $0.components(separatedBy: " has no effect")[0] } == [
        "'a': resources.network", "'on.sh': resources.scratch_bytes",
      ])
  }
}
