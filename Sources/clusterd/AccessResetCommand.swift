import ArgumentParser
import Certificates
import Node
import Units

/// `clusterd access-reset`: the way back in when no admin has a token.
struct AccessResetCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "access-reset", abstract: "Make a new admin token at a node's data directory.",
    discussion: """
      Run it on the node's machine, as the node's user or as root. The node goes on running, and all \
      other tokens stay valid.

      Examples:
        clusterd access-reset --data /var/lib/carillon

      Exit status: 0 the token is valid; 65 no data directory; 74 it cannot be written; 75 the token \
      becomes valid later.
      """)

  @Option(help: ArgumentHelp("The node's data directory.", valueName: "directory"))
  var data: String

  @Option(help: ArgumentHelp("How long to wait for the node.", valueName: "seconds"))
  var wait: UInt16 = 10

  func run() async throws {
    guard AccessReset.isDataDirectory(data) else {
      Daemon.fail(
        NodeEnd(.data, "\(data) is no data directory that you can read: name the node's --data"))
    }
    var generator = SystemRandomNumberGenerator()
    let token = AccessToken(using: &generator)
    let reset = AccessReset(token.hash, in: data)
    do {
      try reset.request()
    } catch {
      Daemon.fail(NodeEnd(.io, "\(error); run this as the node's user or as root"))
    }
    print("admin token, shown once: \(token.secret)")
    for _ in 0..<Int(wait) * 10 where reset.isPending {
      try await Task.sleep(for: .milliseconds(100))
    }
    guard reset.isPending else { return }
    Daemon.fail(
      NodeEnd(
        .temporary,
        "the token becomes valid once this node runs and its cluster has a leader; to take it back, "
          + "delete \(reset.path)"))
  }
}
