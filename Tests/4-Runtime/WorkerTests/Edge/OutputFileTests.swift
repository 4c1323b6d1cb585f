import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct OutputFileTests {
  @Test(arguments: [
    ("a=1\n\nb= x=$(y)\r\na=2", "b= x=$(y),a=2", ""), ("a=\n", "a=", ""),
    ("a=1\nPATH=/x\n", "a=1", "line 2 of $CARILLON_OUTPUT: the output name 'PATH' is reserved"),
    ("LD_PRELOAD=x\na=1", "a=1", "is reserved"), ("a b=1", "", "invalid output name 'a b'"),
    ("=1", "", "invalid output name"), ("text", "", "expected name=value"),
    ("a=\0", "", "expected name=value"),
    ("a=1\nb=" + String(repeating: "x", count: 5_000), "a=1", "exceeds 4096 bytes"),
  ])
  func validLinesCountAndTheFirstInvalidOneIsNamed(file: String, outputs: String, problem: String) {
    var report = HandlerReport()
    report.addOutputs(Bytes(file.utf8), isCut: false)
    #expect(report.outputs.map { "\($0.key)=\($0.value)" }.joined(separator: ",") == outputs)
    #expect(problem.isEmpty ? report.problem == nil : report.problem?.contains(problem) == true)
  }

  @Test func anIncompleteLineOfAKilledStepIsDropped() {
    var report = HandlerReport()
    report.addOutputs(Bytes("a=1\ndirectory=/srv".utf8), isCut: true)
    #expect(report.outputs == [Label("a", "1")])
  }

  @Test func outputsAreReportedWithoutSecretsAndWithoutFollowingLinks() async throws {
    try await FakeCluster.run { cluster in
      try await cluster.on { $0.secrets = ["key": Bytes("abcdefgh".utf8)] }
      func start(_ command: String) async throws -> UInt64 {
        try await cluster.lease("") {
          $0.launch = Launch(
            command: "f=$CARILLON_OUTPUT; echo a=1 >>$f; \(command)", directory: "/")
          $0.launch?.collectOutputs = true
          $0.secrets = [SecretReference(name: "key", delivery: .environment("KEY"))]
        }
      }
      let plain = try await cluster.completion(try await start("true"))
      #expect(plain.report?.outputs == [Label("a", "1")])
      let leak = try await cluster.failure(try await start("echo b=x$KEY >>$f"))
      #expect(leak.error.contains("must not contain a secret"))
      #expect(leak.report?.outputs == [Label("a", "1")])
      let link = try await cluster.failure(try await start("mv $f $f.2 && ln -s $f.2 $f"))
      #expect(link.error.contains("not a readable file"))
      #expect(link.report?.outputs == [])
    }
  }
}
