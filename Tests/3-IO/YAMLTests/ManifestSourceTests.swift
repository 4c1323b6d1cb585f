import Messages
import StateMachine
import Testing
import Units
import YAML

@Suite struct ManifestSourceTests {
  static let text = """
    version: 1.10
    x-usual: &usual
      retries: 2
    capabilities:
      jobs:
        handlers:
          - <<: *usual
            name: 2027
            command: true
            enabled: no
            environment: {PORT: 80}
            schedules: [{cron: 0 2 * * *, contentType: text/plain, payload: 1}]
    """

  @Test(arguments: [text, JSON.string(text).encoded])
  func theKeysDecideTheTypes(_ text: String) throws {
    let source = try ManifestSource(request: Bytes(text.utf8), name: "m")
    let check = ManifestCheck(source.json)
    #expect(check.refusals.isEmpty && check.module?.moduleVersion == "1.10")
    let lines = [
      "manifest/capabilities/jobs/handlers/0/retries", "manifest/capabilities/jobs/handlers/0/none",
      "manifest.capabilities.jobs.handlers[0].schedules[0].cron", "bundle",
    ].map { source.position(ofField: $0)?.line }
    #expect(lines == [3, 7, 12, nil])
  }

  @Test(arguments: ["", "# nothing", "name: a\n---\nname: b"])
  func aManifestIsOneDocument(_ text: String) {
    #expect(throws: YAMLError.self) { try ManifestSource(yaml: Bytes(text.utf8), name: "") }
  }
}
