public import Certificates
public import GRPC
public import Units

extension AccessToken {
  /// The token in `file`, else in `CARILLON_TOKEN`; nil if there is neither. Reads a file, and so
  /// blocks.
  public static func reading(file: String?) throws(CertificateProblem) -> AccessToken? {
    try reading(file: file, variable: ClientOptions.environmentVariable("CARILLON_TOKEN"))
  }

  static func reading(file: String?, variable: String?) throws(CertificateProblem) -> AccessToken? {
    if let file {
      guard !file.isEmpty, !(file.hasPrefix(prefix) && file.count == length) else {
        throw CertificateProblem(
          "--token-file names no file", hint: "a token itself goes into CARILLON_TOKEN")
      }
      return try AccessToken(saved: FileSystem.read(file), in: file)
    }
    // In a handler the variable has the fencing token, which is a number.
    guard let variable, !variable.isEmpty, UInt64(variable) == nil else { return nil }
    return try AccessToken(saved: Bytes(variable.utf8), in: "CARILLON_TOKEN")
  }

  /// Reads a token as people save or paste it: in any Unicode encoding, with spaces, line ends or
  /// quotes around it.
  public init(saved bytes: Bytes, in place: String) throws(CertificateProblem) {
    let text = String(decoding: (try? TextFileDecoder.utf8(bytes)) ?? bytes, as: UTF8.self)
    let words = text.split { $0.isWhitespace || $0 == "\"" || $0 == "'" }
    guard words.count == 1 else {
      throw CertificateProblem(
        "\(place) has \(words.isEmpty ? "no token" : "more than a token")",
        hint: "it should have one word, which begins with '\(AccessToken.prefix)'")
    }
    do { try self.init(checking: String(words[0])) } catch {
      throw CertificateProblem("\(place): \(error)")
    }
  }
}

extension ClientOptions {
  /// Sets `token`, unless it could not be sent to one of the addresses.
  public mutating func setToken(
    _ token: AccessToken?, for addresses: [Address]
  ) throws(CertificateProblem) {
    if token != nil, let exposed = addresses.first(where: { !isConfidential($0) }) {
      throw CertificateProblem(
        "a token is not sent to \(exposed) in plain text",
        hint: "name the nodes' authority with --tls-authority FILE or CARILLON_TLS_AUTHORITY")
    }
    self.token = token
  }
}
