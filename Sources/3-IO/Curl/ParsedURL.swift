internal import CCurl

/// A URL parsed by libcurl. A transfer uses this same handle, so it reaches the host that was checked.
// The handle never changes after `init`, and libcurl only reads it.
@safe package final class ParsedURL: @unchecked Sendable {
  /// The reason why a URL is invalid. The message never quotes the URL, which may be a secret.
  package struct Problem: Error {
    package let message: String
  }

  static let maxBytes = 4_096

  let handle: OpaquePointer

  /// - Parameter keepsDots: whether to keep the segments `.` and `..` in the path.
  package init(_ text: String, schemes: [String], keepsDots: Bool = false) throws(Problem) {
    let prefixes = schemes.map { "\($0)://" }
    guard prefixes.contains(where: text.lowercased().hasPrefix) else {
      throw Problem(message: "the URL must begin with \(prefixes.joined(separator: " or "))")
    }
    guard text.utf8.count <= Self.maxBytes,
      text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") })
    else {
      throw Problem(
        message:
          "the URL must be at most \(Self.maxBytes) ASCII characters, without spaces, line breaks "
          + "or backslashes")
    }
    guard let handle = unsafe curl_url() else { throw Problem(message: "out of memory") }
    unsafe self.handle = handle
    let flags = CURLU_NON_SUPPORT_SCHEME | (keepsDots ? CURLU_PATH_AS_IS : 0)
    let code = unsafe curl_url_set(handle, CURLUPART_URL, text, UInt32(flags))
    guard code == CURLUE_OK else {
      let reason = unsafe String(cString: curl_url_strerror(code))
      throw Problem(message: "the URL is invalid: \(reason)")
    }
    // libcurl decodes percent signs in a host, and would then map other scripts to ASCII.
    let marks = host.hasPrefix("[") ? "[:.]" : "-._"
    guard !host.isEmpty,
      host.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || marks.contains($0)) }),
      part(CURLUPART_ZONEID) == nil
    else { throw Problem(message: "the URL's host must be an ASCII host name or an IP address") }
  }

  deinit { unsafe curl_url_cleanup(handle) }

  package var scheme: String { part(CURLUPART_SCHEME)?.lowercased() ?? "" }
  /// The host in lower case. An IPv6 address is in brackets.
  package var host: String { part(CURLUPART_HOST)?.lowercased() ?? "" }
  package var writtenPort: String? { part(CURLUPART_PORT) }
  package var port: String { part(CURLUPART_PORT, flags: UInt32(CURLU_DEFAULT_PORT)) ?? "" }
  package var hostAndPort: String { "\(host):\(port)" }
  package var path: String { part(CURLUPART_PATH) ?? "/" }
  package var query: String? { part(CURLUPART_QUERY) }
  package var text: String { part(CURLUPART_URL) ?? "" }
  package var hasLogin: Bool { part(CURLUPART_USER) != nil || part(CURLUPART_PASSWORD) != nil }

  /// libcurl writes all forms of an IPv4 address as four decimal numbers.
  package var isIPv4: Bool {
    let parts = host.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 4 && parts.allSatisfy { UInt8($0).map(String.init) == String($0) }
  }

  /// libcurl resolves `localhost` itself, so a name server cannot redirect it.
  package var isLoopback: Bool {
    host == "localhost" || host == "[::1]" || (isIPv4 && host.hasPrefix("127."))
  }

  private func part(_ part: CURLUPart, flags: UInt32 = 0) -> String? {
    var value: UnsafeMutablePointer<CChar>?
    guard unsafe curl_url_get(handle, part, &value, flags) == CURLUE_OK, let value = unsafe value
    else { return nil }
    defer { unsafe curl_free(value) }
    return unsafe String(cString: value)
  }
}
