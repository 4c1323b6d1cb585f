import Foundation
import GRPC
import NetworkTestKit
import TestKit
import Testing

/// A page of `docs/` whose commands run as written, in one shell, against real processes. Only the
/// ports from 7601 on, and 7681 to 7683, are replaced by free ones.
struct ManualPage {
  let text: String

  /// - Parameter names: The page's path below `docs/`, without the extension, such as `operate/nodes`,
  ///   followed by the pages that continue its example.
  init(_ names: String...) throws {
    text = try names.map {
      try String(contentsOfFile: Repository.path("docs/\($0).md"), encoding: .utf8)
    }.joined()
  }

  /// The fenced blocks with shell commands.
  var blocks: [String] { blocks(of: "sh") }

  /// The contents of the fenced blocks in one language.
  func blocks(of language: String) -> [String] {
    text.components(separatedBy: "\n```\(language)\n").dropFirst().map { rest in
      String(rest[..<(rest.range(of: "\n```")?.lowerBound ?? rest.endIndex)])
    }
  }

  /// Runs all blocks, which must succeed, and returns the output of each.
  ///
  /// - Parameter isSecure: whether new clusters get certificates and access control, as for users.
  func run(
    in directory: String, ports: Int, within limit: Duration, isSecure: Bool = false
  ) async throws -> [String] {
    var script = """
      set -euo pipefail
      cd '\(directory)'
      export HOME="$PWD"
      \(isSecure ? "unset CARILLON_INSECURE" : "")
      export PATH='\(Products.directory)':"$PATH"
      ln -s '\(Repository.path("cluster"))' cluster
      trap 'kill -9 $(jobs -p) 2>/dev/null || true' EXIT

      """
    for (number, block) in blocks.enumerated() {
      script += "echo '== \(number)'\n" + block + "\n"
    }
    script += "echo '== done'\n"
    for (index, address) in try await Ports.free(ports).enumerated() {
      script = script.replacingOccurrences(
        of: "127.0.0.1:760\(index + 1)", with: address.description)
    }
    // The REST API's port is 80 above a node's, which need not be free here.
    for port in 7681...7683 where script.contains("127.0.0.1:\(port)") {
      let address = try await Ports.free(1)[0]
      script = script.replacingOccurrences(of: "127.0.0.1:\(port)", with: address.description)
    }
    let shell = try Program("/bin/bash", ["-c", script], log: directory + "/page.log")
    let status = try await shell.exitStatus(within: limit)
    let output = shell.output
    // The summary of a run has only the first lines of a message.
    let ending = output.split(separator: "\n").suffix(3).joined(separator: "\n")
    #expect(status == 0, "\(ending)\nafter:\n\(output.suffix(3_000))")
    let parts = output.components(separatedBy: "\n== ")
    try #require(parts.count == blocks.count + 1, "\(output.suffix(3_000))")
    return parts
  }
}
