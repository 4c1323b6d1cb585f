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
}
