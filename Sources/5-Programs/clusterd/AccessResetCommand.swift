import ArgumentParser
import Certificates
import Node
import Units

/// `clusterd access-reset`: restores access when no admin has a valid token.
struct AccessResetCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "access-reset",
    abstract: "Create a new admin token when all admins are locked out.",
    discussion: """
      Run this on a node's machine, as the node's user or as root. It leaves a request in the \
      data directory, which the running node picks up. No restart is needed, and all other \
      tokens remain valid.

      Exit status:
        0   The token is valid.
        65  The path is not a data directory.
        74  The data directory cannot be written.
        75  The token will become valid once the node runs and has a leader.

      Examples:
        clusterd access-reset --data /var/lib/carillon
        clusterd access-reset --data /var/lib/carillon --wait 60
      """)

  @Option(help: ArgumentHelp("The node's data directory.", valueName: "directory"))
  var data: String

  @Option(
    help: ArgumentHelp("How long to wait for the node to activate the token.", valueName: "seconds")
  )
  var wait: UInt16 = 10

  func run() async throws {
    guard AccessReset.isDataDirectory(data) else {
      Daemon.fail(
        NodeEnd(
          .data,
          """
          \(data) is not a data directory that you can read: pass the same --data as the node \
          uses
          """))
    }
    var generator = SystemRandomNumberGenerator()
    let token = AccessToken(using: &generator)
    let reset = AccessReset(token.hash, in: data)
    do {
      try reset.request()
    } catch {
      Daemon.fail(NodeEnd(.io, "\(error); run this as the node's user or as root"))
    }
    print("admin token (shown only once): \(token.secret)")
    let file = MachineDirectory(data: data).files.authority
    if let authority = try? ParsedCertificate.all(inPEM: FileSystem.read(file), of: file).first {
      print("the CA's fingerprint, for --fingerprint: \(authority.fingerprint)")
    }
    for _ in 0..<Int(wait) * 10 where reset.isPending {
      try await Task.sleep(for: .milliseconds(100))
    }
    guard reset.isPending else { return }
    Daemon.fail(
      NodeEnd(
        .temporary,
        """
        the token will become valid once this node is running and its cluster has a leader; to \
        cancel the reset, delete \(reset.path)
        """))
  }
}
