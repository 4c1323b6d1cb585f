import Client
import Glibc
import Sandbox
import Units

/// The input of `--credentials-stdin`: a token followed by PEM certificates. Either may be missing.
struct PastedCredentials {
  private static let maxBytes = 1 << 20

  private(set) var token: AccessToken?
  /// The file to which the certificates were written.
  private(set) var authority: String?

  /// Reads standard input and saves the certificates in `directory`. The token is kept only in
  /// memory.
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
        """
        standard input contains neither a token nor a certificate: paste all the lines that \
        'clusterctl worker join-command' printed
        """)
    }
  }

  /// Reads descriptor 0 directly, because the service manager may have opened a file that only root
  /// can open.
  private static func takeInput() throws(UsageFailure) -> Bytes {
    var (bytes, chunk) = (Bytes(), Bytes(repeating: 0, count: 4_096))
    while true {
      let count = unsafe read(0, &chunk, 4_096)
      if count < 0, errno == EINTR { continue }
      if count <= 0 { break }
      bytes += chunk[..<count]
      guard bytes.count <= maxBytes else {
        throw UsageFailure(.configuration, "standard input is larger than \(ByteCount(maxBytes))")
      }
    }
    // Replace the descriptor, or the token could be read through /proc.
    let nothing = unsafe open("/dev/null", O_RDONLY)
    if nothing > 0 {
      dup2(nothing, 0)
      close(nothing)
    }
    return bytes
  }
}
