import Curl
import NIOSSL
public import Units

/// The destination of spans: a receiver of OTLP over HTTP.
public struct Collector: Sendable, CustomStringConvertible {
  /// The reason why a setting is invalid. It never quotes the URL or a header value, which may be secret.
  public struct Problem: Error, CustomStringConvertible {
    public let description: String
  }

  public static let maxHeaderBytes = 16 << 10
  /// The headers that the exporter sets, or that would change how a request is framed.
  private static let ownHeaders = [
    "host", "connection", "content-type", "content-length", "content-encoding", "transfer-encoding",
  ]

  let url: ParsedURL
  /// The trusted certificate authorities in PEM format, or nil to trust those of the system.
  private(set) var authorities: Bytes?
  /// The headers of each request, in the form `Name: value`.
  private(set) var headers = ["Content-Type: application/x-protobuf"]

  /// - Parameter text: `http[s]://host[:port][/path]`. The default path is `/v1/traces`.
  public init(url text: String) throws(Problem) {
    let given = try Collector.parse(text)
    guard !given.hasLogin else {
      throw Problem(
        description: "the URL must not contain credentials: put them in the traces.headers file")
    }
    guard given.port != "0" else { throw Collector.invalidURL("the port must not be 0") }
    guard !text.contains("#") else { throw Collector.invalidURL("the URL must not contain '#'") }
    let query = given.query.map { "?" + $0 } ?? ""
    url =
      given.path == "/"
      ? try Collector.parse(Collector.origin(of: given) + "/v1/traces" + query) : given
  }

  private static func parse(_ text: String) throws(Problem) -> ParsedURL {
    do { return try ParsedURL(text, schemes: ["http", "https"], keepsDots: true) } catch {
      throw invalidURL(error.message)
    }
  }

  private static func invalidURL(_ reason: String) -> Problem {
    Problem(description: "\(reason); a valid example is http://127.0.0.1:4318")
  }

  private static func origin(of url: ParsedURL) -> String {
    "\(url.scheme)://\(url.host)" + (url.writtenPort.map { ":" + $0 } ?? "")
  }

  /// Trusts these certificate authorities, in PEM format, instead of the system's.
  public mutating func trust(_ pem: Bytes) throws(Problem) {
    guard url.scheme == "https" else {
      throw Problem(description: "this setting requires an endpoint that begins with https://")
    }
    // libcurl would notice an invalid file only when it connects.
    guard !pem.isEmpty, (try? NIOSSLCertificate.fromPEMBytes(pem)) != nil else {
      throw Problem(description: "the file does not contain a certificate in PEM format")
    }
    authorities = pem
  }

  /// Adds headers to every request. Each line of `text` is `Name: value`, empty, or a `#` comment.
  public mutating func addHeaders(_ text: Bytes) throws(Problem) {
    guard text.count <= Collector.maxHeaderBytes else {
      throw Problem(description: "the file is larger than \(ByteCount(Collector.maxHeaderBytes))")
    }
    for (index, raw) in text.split(separator: 0x0A, omittingEmptySubsequences: false).enumerated() {
      let line = Collector.trimmed(raw)
      if line.isEmpty || line.first == UInt8(ascii: "#") { continue }
      let name = line.prefix { $0 != UInt8(ascii: ":") }
      let value = Collector.trimmed(line.dropFirst(name.count + 1))
      guard !name.isEmpty, name.allSatisfy(Collector.isInName), !value.isEmpty,
        value.allSatisfy({ $0 >= 0x20 && $0 < 0x7F })
      else {
        throw Problem(description: "line \(index + 1) is not 'Name: value' in printable ASCII")
      }
      let key = String(decoding: name, as: UTF8.self)
      guard !Collector.ownHeaders.contains(key.lowercased()) else {
        throw Problem(description: "line \(index + 1) sets \(key), which only the exporter may set")
      }
      headers.append("\(key): \(String(decoding: value, as: UTF8.self))")
    }
  }

  private static func isInName(_ byte: UInt8) -> Bool {
    (0x61...0x7A).contains(byte | 0x20) || (0x30...0x39).contains(byte) || "-_.".utf8.contains(byte)
  }

  private static func trimmed(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    var rest = bytes.drop { $0 <= 0x20 }
    while let last = rest.last, last <= 0x20 { rest.removeLast() }
    return rest
  }

  /// The URL without its path and query, which may contain a secret.
  public var description: String { Collector.origin(of: url) }
}
