import Client
import Glibc
import Sandbox
import Units

/// What `--credentials-stdin` reads: a token, then certificates in PEM. Either may be missing.
struct PastedCredentials {
  private static let maxBytes = 1 << 20

  private(set) var token: AccessToken?
  /// The file into which the certificates were written.
  private(set) var authority: String?

  /// The token stays in memory.
  init(savingIn directory: String) throws {
    let input = try PastedCredentials.takeInput()
    let split = input.firstRange(of: Bytes("-----BEGIN ".utf8))?.lowerBound ?? input.endIndex
    if input[..<split].contains(where: { $0 > 0x20 }) {
      token = try AccessToken(saved: Bytes(input[..<split]), in: "standard input")
    }
    if split < input.endIndex {
      let file = directory + "/authority.pem"
      try HostFiles.makeDirectories(directory)
      try HostFiles.remove(file)
      try HostFiles.write(Bytes(input[split...]), to: file, mode: 0o644)
      authority = file
    } else if token == nil {
      throw UsageFailure(
        .configuration,
        "standard input has no token and no certificate: paste all lines that 'clusterctl worker "
          + "join-command' printed")
    }
  }

  /// Reads the descriptor itself, since the service manager may have opened a file that only root can.
  private static func takeInput() throws(UsageFailure) -> Bytes {
    var (bytes, chunk) = (Bytes(), Bytes(repeating: 0, count: 4_096))
    while true {
      let count = unsafe read(0, &chunk, 4_096)
      if count < 0, errno == EINTR { continue }
      if count <= 0 { break }
      bytes += chunk[..<count]
      guard bytes.count <= maxBytes else {
        throw UsageFailure(.configuration, "standard input has more than \(ByteCount(maxBytes))")
      }
    }
    // Otherwise /proc would lead to the token.
    let nothing = unsafe open("/dev/null", O_RDONLY)
    if nothing > 0 {
      dup2(nothing, 0)
      close(nothing)
    }
    return bytes
  }
}
