import Masking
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
    ("a<<END\nx=1\n\n END\nENDS\nEND\nb=2", "a=x=1\n\n END\nENDS,b=2", ""),
    ("a<<END\r\n1\r\n2\r\nEND\r\n", "a=1\n2", ""), ("a<<E=\nE=\nb=<<E\n", "a=,b=<<E", ""),
    (
      "a=1\nb<<END\nc=2\nxEND\n", "a=1",
      "line 2 of $CARILLON_OUTPUT: the end marker 'END' is missing"
    ),
    ("a<<\nb=1\n\n", "", "expected a marker"), ("a<<E\n\0\nE", "", "without NUL"),
    ("a<<E\n1\nE\nPATH<<E\nb=1\nE\n", "a=1", "line 4 of $CARILLON_OUTPUT: the output name 'PATH'"),
    ("a=1\nb<<E\n" + String(repeating: "c=1\n", count: 2_000) + "E\n", "a=1", "exceeds 4096 bytes"),
  ])
  func validLinesCountAndTheFirstInvalidOneIsNamed(file: String, outputs: String, problem: String) {
    var report = HandlerReport()
    report.addOutputs(Bytes(file.utf8), isCut: false)
    #expect(report.outputs.map { "\($0.key)=\($0.value)" }.joined(separator: ",") == outputs)
    #expect(problem.isEmpty ? report.problem == nil : report.problem?.contains(problem) == true)
  }

  @Test(arguments: ["directory=/srv", "a<<END\nb=2\n", "a<<END\n2\nEND"])
  func anIncompleteOutputOfAKilledStepIsDropped(rest: String) {
    var report = HandlerReport()
    report.addOutputs(Bytes("a=1\n\(rest)".utf8), isCut: true)
    #expect(report.outputs == [Label("a", "1")] && report.problem == nil)
  }

  @Test(arguments: ["a<<E\nx\nabcdefgh\nE", "a<<E\nab\r\ncd\r\nef\nE", "a<<abcdefgh\n"])
  func aSecretReachesNeitherAnOutputNorAnError(file: String) {
    var report = HandlerReport()
    report.masker = Masker(secrets: ["abcdefgh", "ab\r\ncd\r\nef"].map { Bytes($0.utf8) })
    report.addOutputs(Bytes(file.utf8), isCut: false)
    #expect(report.outputs.isEmpty && report.problem?.contains("abcdefgh") == false)
  }

  @Test func whatALeaseOffersDecidesAboutOutputsWorkspaceAndInheritedValues() async throws {
    try await FakeCluster.run { cluster in
      func start(_ command: String, _ change: @escaping @Sendable (inout Launch) -> Void)
        async throws
        -> UInt64
      {
        try await cluster.lease("") {
          var launch = Launch(command: command)
          change(&launch)
          $0.launch = launch
        }
      }
      let unread = try await start(#"printf 'a=1\nno output' >>"$CARILLON_OUTPUT""#) { _ in }
      #expect(try await cluster.completion(unread).report?.outputs == [])
      let isOutside = #"[ -z "${CARILLON_WORKSPACE+set}$(ls -A)" ] && [ "$PWD" != "$HOME" ]"#
      _ = try await cluster.completion(
        try await start(isOutside) { ($0.workspace, $0.outsideWorkspace) = (true, true) })
      for mark in [true, false] {
        let schema = Bytes(#"{"properties":{"env":{"const":"prod","x-variable":\#(mark)}}}"#.utf8)
        let tokens = try await (
          start("true") {
            $0.inheritedValues = [.init(schema: schema, values: Bytes(#"{"env":"prod"}"#.utf8))]
          },
          start("true") {
            $0.inheritedValues = [.init(schema: schema, values: Bytes(#"{"env":"test"}"#.utf8))]
          }
        )
        _ = try await cluster.completion(tokens.0)
        let failure = try await cluster.failure(tokens.1)
        #expect(failure.reason == "INVALID_PARAMETERS" && failure.error.contains("env must"))
      }
    }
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
