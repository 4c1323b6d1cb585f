internal import CCurl
package import Units

/// Sends requests to an S3-compatible bucket over one connection. Use it on a `TransferThread`.
///
/// libcurl signs the requests. Version 7.88 omits the header with the body's hash, signs headers that it
/// was told to remove, and neither encodes paths nor sorts queries. The requests avoid all of that.
package final class BucketClient {
  package struct Problem: Error {
    package var message: String
    /// Whether the bucket works, but the object is missing or altered.
    package var isLoss = false

    package init(_ message: String, isLoss: Bool = false) {
      (self.message, self.isLoss) = (message, isLoss)
    }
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
    _ = try send("PUT", name, body: content)
    _ = try get(name, offset: 0, size: content.count, hash: ContentHash(of: content))
  }

  package func get(_ name: String, offset: Int, size: Int, hash: ContentHash) throws(Problem)
    -> Bytes
  {
    let bytes = try send("GET", name, ["Range: bytes=\(offset)-\(offset + size - 1)"])
    guard ContentHash(of: bytes) != hash else { return bytes }
    throw Problem("the object has been altered", isLoss: true)
  }

  package func delete(_ name: String) throws(Problem) {
    do { _ = try send("DELETE", name) } catch { if !error.isLoss { throw error } }
  }

  private func send(_ method: String, _ name: String, _ headers: [String] = [], body: Bytes = [])
    throws(Problem) -> Bytes
  {
    let own = [
      "Content-Type: application/octet-stream", "x-amz-content-sha256: \(ContentHash(of: body))",
    ]
    handle.prepare(method, try Self.parse(base + name), headers: own + headers)
    if !body.isEmpty { handle.post(body) }
    let response = handle.perform()
    guard response.code == CURLE_OK else { throw Problem(response.reason) }
    guard response.status / 100 != 2 else { return response.body }
    // Only the code is quoted, because the rest of an error may repeat the access key and the signature.
    let parts = String(decoding: response.body.prefix(1_024), as: UTF8.self).split(separator: "<")
    let code =
      parts.first { $0.hasPrefix("Code>") }?.dropFirst(5).prefix(while: \.isLetter) ?? "error"
    throw Problem(
      "\(method) failed with \(code) (HTTP \(response.status))",
      isLoss: code == "NoSuchKey" || response.status == 416)
  }
}
