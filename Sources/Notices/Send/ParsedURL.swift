internal import CCurl

/// A URL as libcurl reads it. A transfer uses this very handle, so it reaches the host that was
/// checked.
// The handle never changes after `init`, and libcurl only reads it.
@safe final class ParsedURL: @unchecked Sendable {
  static let maxBytes = 4_096

  let handle: OpaquePointer

  /// The error does not quote `text`, which may be a secret.
  init(_ text: String, schemes: [String]) throws(SendFailure) {
    let prefixes = schemes.map { "\($0)://" }
    guard prefixes.contains(where: text.lowercased().hasPrefix) else {
      throw SendFailure(message: "the URL must begin with \(prefixes.joined(separator: " or "))")
    }
    guard text.utf8.count <= Self.maxBytes,
      text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") })
    else {
      throw SendFailure(
        message:
          "the URL must be at most \(Self.maxBytes) ASCII characters, without spaces, line breaks "
          + "or backslashes")
    }
    guard let handle = unsafe curl_url() else { throw SendFailure(message: "out of memory") }
    unsafe self.handle = handle
    let code = unsafe curl_url_set(handle, CURLUPART_URL, text, UInt32(CURLU_NON_SUPPORT_SCHEME))
    guard code == CURLUE_OK else {
      let reason = unsafe String(cString: curl_url_strerror(code))
      throw SendFailure(message: "the URL cannot be read: \(reason)")
    }
    // libcurl decodes percent signs in a host, and would then map other scripts to ASCII.
    let marks = host.hasPrefix("[") ? "[:.]" : "-._"
    guard !host.isEmpty, host.utf8.allSatisfy({ $0.isAlphanumeric(or: marks) }),
      part(CURLUPART_ZONEID) == nil
    else { throw SendFailure(message: "the URL's host must be a name in ASCII or an IP address") }
  }

  deinit { unsafe curl_url_cleanup(handle) }

  var scheme: String { part(CURLUPART_SCHEME)?.lowercased() ?? "" }
  /// In lower case. An IPv6 address has brackets.
  var host: String { part(CURLUPART_HOST)?.lowercased() ?? "" }
  var writtenPort: String? { part(CURLUPART_PORT) }
  var port: String { part(CURLUPART_PORT, flags: UInt32(CURLU_DEFAULT_PORT)) ?? "" }
  var hostAndPort: String { "\(host):\(port)" }
  var path: String { part(CURLUPART_PATH) ?? "/" }
  var text: String { part(CURLUPART_URL) ?? "" }
  var hasLogin: Bool { part(CURLUPART_USER) != nil || part(CURLUPART_PASSWORD) != nil }

  /// libcurl writes all forms of an IPv4 address as four decimal numbers.
  var isIPv4: Bool {
    let parts = host.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 4 && parts.allSatisfy { UInt8($0).map(String.init) == String($0) }
  }

  /// libcurl resolves `localhost` itself, so no name server can lead it elsewhere.
  var isLoopback: Bool {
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
