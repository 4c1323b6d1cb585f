import Definitions
import Messages
import Queries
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

  @Test(arguments: [
    ("command: cd /srv\n  rm -rf cache", "joins"), ("command:\n  cd /srv\n  ls", "joins"),
    ("steps:\n- command: a\n    b", "joins"), ("command: é issue #42", "ends"),
    ("command: ls  \t#x\r\nzone: UTC", "ends"), ("command: ls # lists #42", ""),
    ("command: ls ## lists", ""), ("command: ls a#b\n#zone: UTC", ""), ("command: 'ls' #x", ""),
    ("command: |\n  a #1\n  b", ""), ("command: >\n  a\n  b", ""), ("command:\n  ls", ""),
    ("command: a\n\n  b", ""), ("command: &c\n  ls", ""), ("description: a\n  b #1", ""),
  ])
  func onlyACommandThatYAMLChangesIsRejected(_ keys: String, _ verb: String) {
    let lines = keys.utf8.split(separator: 10, omittingEmptySubsequences: false)
    let job = lines.map { "      " + String(decoding: $0, as: UTF8.self) }.joined(separator: "\n")
    let text = "capabilities:\n  events:\n    listeners:\n    - name: j\n\(job)\n"
    do throws(YAMLError) {
      _ = try ManifestSource(yaml: Bytes(text.utf8), name: "m")
      #expect(verb.isEmpty)
    } catch {
      #expect(!verb.isEmpty && error.what.hasPrefix("YAML \(verb)"))
    }
  }

  @Test(arguments: ["", "# nothing", "name: a\n---\nname: b"])
  func aManifestIsOneDocument(_ text: String) {
    #expect(throws: YAMLError.self) { try ManifestSource(yaml: Bytes(text.utf8), name: "") }
  }
}
