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
    _ = try upload(name, content)
    _ = try get(name, offset: 0, size: content.count, hash: ContentHash(of: content))
  }

  /// Uploads a large object in parts, and reads it back. The object appears only once it is complete.
  /// - Parameter next: returns the next part, which has at least 5 MiB unless it is the last, and then
  ///   nil.
  package func put(_ name: String, parts next: () throws -> Bytes?) throws {
    let started = try send("POST", name + "?uploads=", body: [], isPost: true)
    guard let id = Self.element("UploadId", in: started.body) else {
      throw Problem("the server did not start a multipart upload")
    }
    let query = "uploadId=" + id.utf8.map(Self.escaped).joined()
    var parts: [(size: Int, hash: ContentHash)] = []
    do {
      var list = ""
      while let part = try next() {
        parts.append((part.count, ContentHash(of: part)))
        let tag = try upload("\(name)?partNumber=\(parts.count)&\(query)", part)
        list += "<Part><PartNumber>\(parts.count)</PartNumber><ETag>\(tag)</ETag></Part>"
      }
      let whole = "<CompleteMultipartUpload>\(list)</CompleteMultipartUpload>"
      _ = try send("POST", "\(name)?\(query)", body: Bytes(whole.utf8))
      var offset = 0
      for part in parts {
        handle.maxBodyBytes = max(handle.maxBodyBytes, part.size)
        _ = try get(name, offset: offset, size: part.size, hash: part.hash)
        offset += part.size
      }
    } catch {
      for target in ["\(name)?\(query)", name] { _ = try? send("DELETE", target) }
      throw error
    }
  }

  private func upload(_ target: String, _ content: Bytes) throws(Problem) -> String {
    // Object Lock requires a checksum, and some providers reject the x-amz-checksum headers.
    let md5 = String(
      decoding: Base64.encode(Bytes(Insecure.MD5.hash(data: content))), as: UTF8.self)
    return try send("PUT", target, ["Content-MD5: " + md5], body: content).entityTag
  }

  private static func escaped(_ byte: UInt8) -> String {
    let character = Character(Unicode.Scalar(byte))
    let isPlain =
      character.isASCII && (character.isLetter || character.isNumber || "-._~".contains(character))
    return isPlain
      ? String(character) : "%" + String(256 + Int(byte), radix: 16, uppercase: true).dropFirst()
  }

  private static func element(_ name: String, in xml: Bytes) -> Substring? {
    String(decoding: xml.prefix(4_096), as: UTF8.self).split(separator: "<")
      .first { $0.hasPrefix(name + ">") }?.dropFirst(name.count + 1)
  }

  package func get(_ name: String, offset: Int, size: Int, hash: ContentHash) throws(Problem)
    -> Bytes
  {
    let bytes = try send("GET", name, ["Range: bytes=\(offset)-\(offset + size - 1)"]).body
    guard ContentHash(of: bytes) != hash else { return bytes }
    throw Problem("the object has been altered", .lost)
  }

  package func delete(_ name: String) throws(Problem) {
    do { _ = try send("DELETE", name) } catch { if error.kind != .lost { throw error } }
  }

  /// Tests the connection and the key without writing, by reading an object that does not exist.
  /// - Parameter strictly: whether to fail if the key lacks the right to learn that it is missing.
  package func expectMissing(_ name: String, strictly: Bool = true) throws(Problem) -> Bytes {
    do { return try send("GET", name).body } catch {
      if strictly ? error.kind == .lost : error.concernsOneObject { return [] } else { throw error }
    }
  }

  private func send(
    _ method: String, _ target: String, _ headers: [String] = [], body: Bytes = [],
    isPost: Bool = false
  ) throws(Problem) -> CurlResponse {
    let own = [
      "Content-Type: application/octet-stream", "x-amz-content-sha256: \(ContentHash(of: body))",
    ]
    _ = try Self.parse(base + target.prefix { $0 != "?" })
    guard let url = try? ParsedURL(base + target, schemes: ["https", "http"]) else {
      throw Problem("the server has sent an invalid upload ID")
    }
    handle.prepare(method, url, headers: own + headers)
    if !body.isEmpty || isPost { handle.post(body) }
    var response = handle.perform()
    // A timeout is not retried, because it has used up the caller's time.
    let broken = [CURLE_GOT_NOTHING, CURLE_SEND_ERROR, CURLE_RECV_ERROR, CURLE_PARTIAL_FILE]
    for pause: UInt32 in [200_000, 600_000]
    where broken.contains(response.code) || [429, 500, 502, 503, 504].contains(response.status) {
      usleep(.random(in: pause / 2...pause))
      response = handle.perform()
    }
    guard response.code == CURLE_OK else { throw Problem(response.reason) }
    guard response.status / 100 != 2 else { return response }
    // Only the code is quoted, because the rest of an error may repeat the access key and the signature.
    let code = Self.element("Code", in: response.body)?.prefix(while: \.isLetter) ?? "error"
    let text = "\(method) failed with \(code) (HTTP \(response.status))"
    if code == "NoSuchKey" || response.status == 416 { throw Problem(text, .lost) }
    if method == "GET", code == "AccessDenied" {
      let note = "which is also the response for a missing object if the key lacks s3:ListBucket"
      throw Problem("\(text), \(note)", .withheld)
    }
    throw Problem(text, code == "InvalidObjectState" ? .withheld : .other)
  }
}
