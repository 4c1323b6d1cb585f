internal import CCurl
internal import Crypto
internal import Glibc
package import Units

/// Sends requests to an S3-compatible bucket over one connection. Use it on a `TransferThread`.
///
/// libcurl signs the requests. Version 7.88 omits the header with the body's hash, signs headers that it
/// was told to remove, and neither encodes paths nor sorts queries. The requests avoid all of that.
package final class BucketClient {
  package struct Problem: Error {
    /// A `lost` object is missing or altered. A `withheld` one may be missing, forbidden or archived.
    package enum Kind: Sendable { case lost, withheld, other }

    package var message: String
    package var kind: Kind
    /// Whether the requests for other objects may succeed.
    package var concernsOneObject: Bool { kind == .lost || kind == .withheld }

    package init(_ text: String, _ kind: Kind = .other) { (message, self.kind) = (text, kind) }
  }

  private let handle: CurlHandle
  private let base: String

  package static func parse(_ text: String) throws(Problem) -> ParsedURL {
    guard let url = try? ParsedURL(text, schemes: ["https", "http"]),
      !text.contains(where: "@?#".contains),
      url.path.allSatisfy({ $0.isLetter || $0.isNumber || "/-._".contains($0) })
    else {
      throw Problem(
        "invalid URL: use https://HOST/BUCKET/PREFIX, with letters, digits and -._ only")
    }
    return url
  }

  /// - Parameter patience: the number of seconds after which a silent server counts as down.
  package init(url text: String, region: String, credentials: Bytes, patience: Int) throws(Problem)
  {
    let (url, words) = (try Self.parse(text), credentials.split { $0 <= 0x20 })
    guard words.count == 1, words[0].contains(UInt8(ascii: ":")) else {
      throw Problem("the secret must have the form ACCESS_KEY_ID:SECRET_ACCESS_KEY")
    }
    guard let handle = CurlHandle(url, proxy: "", timeout: .minutes(1), sockets: TransferSockets())
    else { throw Problem("this node cannot initialize libcurl") }
    (self.handle, base) = (handle, text.hasSuffix("/") ? text : text + "/")
    if url.scheme == "https" { handle.trust(SystemAuthorities.read()) }
    handle.maxBodyBytes = 8 << 20
    handle.set(CURLOPT_AWS_SIGV4, "aws:amz:\(region.isEmpty ? "us-east-1" : region):s3")
    handle.set(CURLOPT_USERPWD, String(decoding: words[0], as: UTF8.self))
    handle.set(CURLOPT_LOW_SPEED_LIMIT, 1)
    for option in [CURLOPT_CONNECTTIMEOUT, CURLOPT_LOW_SPEED_TIME] { handle.set(option, patience) }
  }

  /// Uploads an object, and reads it back.
  package func put(_ name: String, _ content: Bytes) throws(Problem) {
    // Object Lock requires a checksum, and some providers reject the x-amz-checksum headers.
    let md5 = Base64.encode(Bytes(Insecure.MD5.hash(data: content)))
    _ = try send("PUT", name, ["Content-MD5: " + String(decoding: md5, as: UTF8.self)], content)
    _ = try get(name, offset: 0, size: content.count, hash: ContentHash(of: content))
  }

  package func get(_ name: String, offset: Int, size: Int, hash: ContentHash) throws(Problem)
    -> Bytes
  {
    let bytes = try send("GET", name, ["Range: bytes=\(offset)-\(offset + size - 1)"])
    guard ContentHash(of: bytes) != hash else { return bytes }
    throw Problem("the object has been altered", .lost)
  }

  package func delete(_ name: String) throws(Problem) {
    do { _ = try send("DELETE", name) } catch { if error.kind != .lost { throw error } }
  }

  /// Tests the connection and the key without writing, by reading an object that does not exist.
  /// - Parameter strictly: whether to fail if the key lacks the right to learn that it is missing.
  package func expectMissing(_ name: String, strictly: Bool = true) throws(Problem) -> Bytes {
    do { return try send("GET", name) } catch {
      if strictly ? error.kind == .lost : error.concernsOneObject { return [] } else { throw error }
    }
  }

  private func send(_ method: String, _ name: String, _ headers: [String] = [], _ body: Bytes = [])
    throws(Problem) -> Bytes
  {
    let own = [
      "Content-Type: application/octet-stream", "x-amz-content-sha256: \(ContentHash(of: body))",
    ]
    handle.prepare(method, try Self.parse(base + name), headers: own + headers)
    if !body.isEmpty { handle.post(body) }
    var response = handle.perform()
    // A timeout is not retried, because it has used up the caller's time.
    let broken = [CURLE_GOT_NOTHING, CURLE_SEND_ERROR, CURLE_RECV_ERROR, CURLE_PARTIAL_FILE]
    for pause: UInt32 in [200_000, 600_000]
    where broken.contains(response.code) || [429, 500, 502, 503, 504].contains(response.status) {
      usleep(.random(in: pause / 2...pause))
      response = handle.perform()
    }
    guard response.code == CURLE_OK else { throw Problem(response.reason) }
    guard response.status / 100 != 2 else { return response.body }
    // Only the code is quoted, because the rest of an error may repeat the access key and the signature.
    let parts = String(decoding: response.body.prefix(1_024), as: UTF8.self).split(separator: "<")
    let code =
      parts.first { $0.hasPrefix("Code>") }?.dropFirst(5).prefix(while: \.isLetter) ?? "error"
    let text = "\(method) failed with \(code) (HTTP \(response.status))"
    if code == "NoSuchKey" || response.status == 416 { throw Problem(text, .lost) }
    if method == "GET", code == "AccessDenied" {
      let note = "which is also the response for a missing object if the key lacks s3:ListBucket"
      throw Problem("\(text), \(note)", .withheld)
    }
    throw Problem(text, code == "InvalidObjectState" ? .withheld : .other)
  }
}
