import NIOCore
import NIOHTTP1
import NIOSSL
public import Units

/// Where spans are sent: a receiver of OTLP over HTTP.
public struct Collector: Sendable, CustomStringConvertible {
  /// Why a setting cannot be used. It quotes neither URL nor headers, which may hold secrets.
  public struct Problem: Error, CustomStringConvertible {
    public let description: String
  }

  public static let maxHeaderBytes = 16 << 10
  /// Those that the exporter sets, or that would change how a request is framed.
  private static let ownHeaders = [
    "host", "connection", "content-type", "content-length", "content-encoding", "transfer-encoding",
  ]

  /// An IPv6 address has no brackets here.
  let host: String
  let port: Int
  let target: String
  private let authority: String
  private(set) var tls: NIOSSLContext?
  private var extraHeaders = HTTPHeaders()

  /// - Parameter url: `http[s]://host[:port][/path]`. Without a path it is `/v1/traces`.
  public init(url: String) throws(Problem) {
    let form = "write http://HOST:PORT or https://HOST:PORT, as in http://127.0.0.1:4318"
    let isSecure = url.hasPrefix("https://")
    guard isSecure || url.hasPrefix("http://"), url.utf8.count <= 2_048,
      url.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "#") })
    else { throw Problem(description: "it is no URL: \(form)") }
    let rest = url.dropFirst(isSecure ? 8 : 7)
    let authority = rest.prefix { $0 != "/" && $0 != "?" }
    guard !authority.contains("@") else {
      throw Problem(description: "it has credentials: put them into the file of traces.headers")
    }
    guard let (host, port) = Collector.split(authority, defaultPort: isSecure ? 443 : 80) else {
      throw Problem(description: "its host or port cannot be read: \(form)")
    }
    self.host = host
    self.port = port
    self.authority = String(authority)
    let path = rest.dropFirst(authority.count).prefix { $0 != "?" }
    let query = rest.dropFirst(authority.count + path.count)
    target = (path.count > 1 ? String(path) : "/v1/traces") + String(query)
    if isSecure { tls = try Collector.context(.default) }
  }

  private static func split(_ authority: Substring, defaultPort: Int) -> (String, Int)? {
    var host = authority.prefix { $0 != ":" }
    var rest = authority.dropFirst(host.count)
    if authority.first == "[" {
      guard let end = authority.firstIndex(of: "]") else { return nil }
      (host, rest) = (authority[..<end].dropFirst(), authority[end...].dropFirst())
    }
    guard !host.isEmpty else { return nil }
    if rest.isEmpty { return (String(host), defaultPort) }
    guard rest.first == ":", rest.dropFirst().allSatisfy(\.isNumber),
      let port = UInt16(rest.dropFirst()), port > 0
    else { return nil }
    return (String(host), Int(port))
  }

  /// Trusts these authorities, in PEM, instead of the system's.
  public mutating func trust(_ pem: Bytes) throws(Problem) {
    guard tls != nil else { throw Problem(description: "the endpoint does not begin with https") }
    guard !pem.isEmpty, let authorities = try? NIOSSLCertificate.fromPEMBytes(pem) else {
      throw Problem(description: "it holds no certificate in PEM")
    }
    tls = try Collector.context(.certificates(authorities))
  }

  private static func context(_ roots: NIOSSLTrustRoots) throws(Problem) -> NIOSSLContext {
    var configuration = TLSConfiguration.makeClientConfiguration()
    configuration.minimumTLSVersion = .tlsv12
    configuration.trustRoots = roots
    configuration.shutdownTimeout = .milliseconds(500)
    do {
      return try NIOSSLContext(configuration: configuration)
    } catch {
      throw Problem(description: "TLS cannot be set up: \(error)")
    }
  }

  /// Adds headers to every request: a `Name: value` on each line that is not empty or a `#` comment.
  public mutating func addHeaders(_ text: Bytes) throws(Problem) {
    guard text.count <= Collector.maxHeaderBytes else {
      throw Problem(description: "it is larger than \(ByteCount(Collector.maxHeaderBytes))")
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
        throw Problem(description: "line \(index + 1) sets \(key), which is the exporter's to set")
      }
      extraHeaders.add(name: key, value: String(decoding: value, as: UTF8.self))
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

  func head(bodyLength: Int) -> HTTPRequestHead {
    var headers: HTTPHeaders = [
      "Host": authority, "Content-Type": "application/x-protobuf",
      "Content-Length": String(bodyLength), "Connection": "close",
    ]
    if !extraHeaders.contains(name: "User-Agent") {
      headers.add(name: "User-Agent", value: "carillon/\(Release.version)")
    }
    headers.add(contentsOf: extraHeaders)
    return HTTPRequestHead(version: .http1_1, method: .POST, uri: target, headers: headers)
  }

  /// The name for TLS; nil for an address, which is compared with the certificate by itself.
  var serverName: String? { (try? SocketAddress(ipAddress: host, port: port)) == nil ? host : nil }

  /// Without path and query, which may hold a secret.
  public var description: String { (tls == nil ? "http://" : "https://") + authority }
}
