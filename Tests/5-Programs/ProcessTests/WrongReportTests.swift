import Foundation
import Messages
import TestKit
import Testing
import Units

/// Handlers that report invalid data.
extension ProcessTests {
  @Suite(.tags(.underLoad)) struct WrongReportTests {
    static let manifest = """
      {"name": "reports", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [
        {"name": "wrong", "handler": "jobs/wrong.sh", "timeout": 3600000, "retries": 0},
        {"name": "right", "handler": "jobs/right.sh", "timeout": 3600000, "retries": 0}]}}}
      """
    /// The payload selects what the handler reports.
    static let wrong = #"""
      #!/bin/sh
      say() { printf '%s\n' "$1" >&4; }
      long() { head -c "$1" /dev/zero | tr '\0' x; }
      case $(cat) in
      0) say '{"name":"rack.seen","key":"A01\u0000"}' ;;
      1) say '{"progress":1,"message":"a\u0000"}' ;;
      2) say "{\"name\":\"rack.seen\",\"key\":\"$(long 300)\"}" ;;
      3) say "{\"name\":\"rack.seen\",\"payload\":\"$(long 70000)$(long 70000)$(long 70000)$(long 70000)\"}" ;;
      4) say '{"name":"rack..seen"}' ;;
      5) say '{"name":"rack.seen","paylod":{}}' ;;
      6) printf '{"name":"\377"}\n' >&4 ;;
      7) i=0; while [ $i -le 1000 ]; do i=$((i + 1)); say '{"name":"rack.seen"}'; done ;;
      8) say '{"retry_after":-1}' ;;
      9) printf 'no JSON \000' >&3 ;;
      esac
      """#

    /// An attempt that kept its slot until its timeout would hold up the others for an hour.
    @Test func invalidReportsFailOnlyTheirAttempt() async throws {
      try await LiveCluster.run(workers: 2) { cluster in
        let folder = cluster.directory.path + "/reports"
        try FileManager.default.createDirectory(
          atPath: folder + "/jobs", withIntermediateDirectories: true)
        for (name, text) in [
          ("module.json", Self.manifest), ("jobs/wrong.sh", Self.wrong),
          ("jobs/right.sh", "#!/bin/sh\necho fine\n"),
        ] {
          try text.write(toFile: "\(folder)/\(name)", atomically: true, encoding: .utf8)
        }
        let applied = try await cluster.ctl("module", "apply", folder)
        #expect(applied.status == 0, "\(applied.text)")
        let workers: ListWorkersResponse = try await cluster.read(
          Methods.WorkerService.listWorkers, ListWorkersRequest())

        for number in 0..<100 {
          var request = EnqueueRequest(job: "wrong")
          request.payload = Bytes("\(number % 10)".utf8)
          let _: EnqueueResponse = try await cluster.write(
            Methods.ExecutionService.enqueue, request)
          guard number % 5 == 0 else { continue }
          let _: EnqueueResponse = try await cluster.write(
            Methods.ExecutionService.enqueue, EnqueueRequest(job: "right"))
        }
        func areOver(_ executions: [Execution]) -> Bool {
          executions.allSatisfy { $0.endTime != nil }
        }
        var wrong: [Execution] = []
        try await eventually("all executions end", within: .seconds(60)) {
          wrong = try await cluster.executions(of: "wrong")
          return areOver(wrong + (try await cluster.executions(of: "right")))
        }
        #expect(wrong.count == 100)
        for execution in wrong {
          #expect(execution.state == .failed && execution.attempts.count == 1)
          #expect(
            execution.error.contains("descriptor"), "\(execution.state): \(execution.error)")
        }
        let right = try await cluster.executions(of: "right")
        #expect(right.count == 20 && right.allSatisfy { $0.state == .completed })
        let after: ListWorkersResponse = try await cluster.read(
          Methods.WorkerService.listWorkers, ListWorkersRequest())
        #expect(after.workers.map(\.id) == workers.workers.map(\.id))
        #expect(after.workers.allSatisfy { $0.busy == 0 && $0.state == .active })
      }
    }
  }
}
