public import Certificates
public import GRPC
public import Units

extension AccessToken {
  /// Returns the token in `file`, or else in `CARILLON_TOKEN`, or nil if there is neither. This
  /// blocks while it reads the file.
  public static func reading(file: String?) throws(CertificateProblem) -> AccessToken? {
    try reading(file: file, variable: ClientOptions.environmentVariable("CARILLON_TOKEN"))
  }

  static func reading(file: String?, variable: String?) throws(CertificateProblem) -> AccessToken? {
    if let file {
      guard !file.isEmpty, !(file.hasPrefix(prefix) && file.count == length) else {
        throw CertificateProblem(
          "--token-file requires the path of a file",
          hint: "to pass the token itself, set CARILLON_TOKEN")
      }
      return try AccessToken(saved: FileSystem.read(file), in: file)
    }
    // Inside a handler, this variable holds the fencing token, which is a number.
    guard let variable, !variable.isEmpty, UInt64(variable) == nil else { return nil }
    return try AccessToken(saved: Bytes(variable.utf8), in: "CARILLON_TOKEN")
  }

  /// Parses a token as users save or paste it: in any Unicode encoding, and possibly surrounded by
  /// whitespace or quotes.
  public init(saved bytes: Bytes, in source: String) throws(CertificateProblem) {
    let text = String(decoding: (try? TextFileDecoder.utf8(bytes)) ?? bytes, as: UTF8.self)
    let words = text.split { $0.isWhitespace || $0 == "\"" || $0 == "'" }
    guard words.count == 1 else {
      throw CertificateProblem(
        "\(source) contains \(words.isEmpty ? "no token" : "other text besides a token")",
        hint: "expected a single word that begins with '\(AccessToken.prefix)'")
    }
    do { try self.init(checking: String(words[0])) } catch {
      throw CertificateProblem("\(source): \(error)")
    }
  }
}

extension ClientOptions {
  /// Sets `token`. Throws if it would be sent to one of the addresses without encryption.
  public mutating func setToken(
    _ token: AccessToken?, for addresses: [Address]
  ) throws(CertificateProblem) {
    if token != nil, let exposed = addresses.first(where: { !isConfidential($0) }) {
      throw CertificateProblem(
        "refusing to send a token to \(exposed) without TLS",
        hint: """
          specify the cluster's CA certificate with --tls-authority FILE or \
          CARILLON_TLS_AUTHORITY
          """)
    }
    self.token = token
  }
}
