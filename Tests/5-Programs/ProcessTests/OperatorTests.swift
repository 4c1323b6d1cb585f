import Foundation
import GRPC
import Messages
import TestKit
import Testing

/// Operator commands against real nodes with workers. A name finds the right execution, and a
/// command that waits says for what.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct OperatorTests {
    static let manifest = """
      {"name": "ops", "version": "1", "capabilities": {"jobs": {"handlers": [
        {"name": "exportreports", "handler": "right.sh", "retries": 0},
        {"name": "other", "handler": "other.sh", "retries": 0}]}}}
      """

    private func apply(_ cluster: LiveCluster) async throws {
      let folder = cluster.directory.path + "/ops"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      for (name, text) in [
        ("module.json", Self.manifest), ("right.sh", "#!/bin/sh\necho the right log\n"),
        ("other.sh", "#!/bin/sh\necho log of another job\n"),
      ] {
        try text.write(toFile: "\(folder)/\(name)", atomically: true, encoding: .utf8)
      }
      let applied = try await cluster.ctl("module", "apply", folder)
      #expect(applied.status == 0, "\(applied.text)")
    }

    @Test func findsAJobByNameBeforeAnID() async throws {
      try await LiveCluster.run(workers: 1) { cluster in
        try await apply(cluster)
        _ = try await cluster.ctl("execution", "run", "exportreports", "--wait")
        let letters = try await cluster.ctl("execution", "logs", "exportreports")
        #expect(letters.text.contains("the right log"), "\(letters.text)")
        // A job whose name is a number, like that of a branch, and also the end of the ID of
        // another job's execution.
        var other = ""
        repeat {
          let made = try await cluster.ctl("execution", "run", "other", "-o", "name")
          other = String(made.text.split(separator: "\n").last ?? "")
          try #require(other.count == 13, "\(made.text)")
        } while !other.suffix(6).allSatisfy(\.isNumber)
        let name = String(other.suffix(6))
        let made = try await cluster.ctl(
          "job", "create", name, "--module", "ops", "--handler", "right.sh")
        #expect(made.status == 0, "\(made.text)")
        let early = try await cluster.ctl("execution", "delete", name, "--yes")
        #expect(early.status == 66 && early.text.contains("has not run yet"), "\(early.text)")
        _ = try await cluster.ctl("execution", "run", name, "--wait")
        let digits = try await cluster.ctl("execution", "logs", name)
        #expect(digits.text.contains("the right log"), "\(digits.text)")
        let marked = try await cluster.ctl("execution", "logs", "…" + name, "--follow")
        #expect(marked.text.contains("log of another job"), "\(marked.text)")
        let gone = try await cluster.ctl("execution", "cancel", "importreports")
        #expect(
          gone.status == 66 && gone.text.contains("no job or execution matches 'importreports'"),
          "\(gone.text)")
      }
    }

    @Test func commandsAgreeOnModulesAndSchedules() async throws {
      try await LiveCluster.run { cluster in
        let wrong = cluster.directory.path + "/wrong"
        try FileManager.default.createDirectory(atPath: wrong, withIntermediateDirectories: true)
        let manifest = """
          {"name": "wrong", "colour": "red", "capabilities": {"jobs": {"handlers": [
            {"name": "a", "handler": "gone.sh"}]}}}
          """
        try manifest.write(toFile: wrong + "/module.json", atomically: true, encoding: .utf8)
        let mistakes = try await cluster.ctl("module", "validate", wrong)
        #expect(mistakes.status == 65 && mistakes.text.contains("2 errors"), "\(mistakes.text)")
        #expect(mistakes.text.contains("module.json:2:28: handler gone.sh"), "\(mistakes.text)")

        try await apply(cluster)
        let right = try await cluster.ctl("module", "validate", cluster.directory.path + "/ops")
        #expect(right.status == 0 && right.text.contains("2 handlers"), "\(right.text)")
        #expect(!right.text.contains("disabled"), "\(right.text)")

        let made = try await cluster.ctl(
          "schedule", "create", "often", "--job", "other", "--every", "10m")
        #expect(made.status == 0, "\(made.text)")
        let list = try await cluster.ctl("schedule", "list")
        #expect(list.text.contains("every 10 minutes"), "\(list.text)")
        let preview = try await cluster.ctl("schedule", "preview", "often")
        #expect(preview.text.contains("every 10 minutes"), "\(preview.text)")
      }
    }

    @Test func reportsWhyAnExecutionWaits() async throws {
      try await LiveCluster.run(workers: 1) { cluster in
        try await apply(cluster)
        // No module declares that handler, so the nodes' workers do not take the job.
        _ = try await cluster.ctl("job", "create", "open-ticket", "--handler", "open-ticket")
        let alone = try await cluster.ctl(
          "execution", "run", "open-ticket", "--wait", "--timeout", "3s")
        #expect(alone.status == 75, "\(alone.text)")
        #expect(alone.text.contains("is not part of a module"), "\(alone.text)")
        #expect(alone.text.contains("did not finish within 3"), "\(alone.text)")
        for node in ["n1", "n2", "n3"] {
          let drained = try await cluster.ctl("worker", "drain", node)
          #expect(drained.status == 0, "\(drained.text)")
        }
        try await eventually("three drained workers") {
          let list = try await cluster.ctl("worker", "list")
          return list.text.split(separator: "\n").count { $0.contains("drained") } == 3
        }
        let waits = try await cluster.ctl(
          "execution", "run", "exportreports", "--wait", "--timeout", "3s")
        #expect(
          waits.text.contains("3 workers that can run this execution are all draining"),
          "\(waits.text)")
        let back = try await cluster.ctl("worker", "drain", "n2", "--undo")
        #expect(back.status == 0, "\(back.text)")
        let runs = try await cluster.ctl("execution", "run", "exportreports", "--wait")
        #expect(runs.status == 0 && runs.text.contains("COMPLETED"), "\(runs.text)")
      }
    }
  }
}
