import HTTPTypes
import HummingbirdCore
import Units

/// Serves the files in `Assets`. Their URLs change with their content, so that browsers can cache
/// them.
enum Assets {
  private static let version = String(
    ContentHash(of: AssetFiles.all.flatMap(\.text.utf8)).description.prefix(12))

  private static let sheet = "console.css"

  /// All styles are served as one stylesheet, which begins with the shared rules.
  private static let bodies: [String: Body] = {
    var texts = Dictionary(uniqueKeysWithValues: AssetFiles.all.map { ($0.name, $0.text) })
    for file in AssetFiles.all where file.name.hasSuffix(".css") && file.name != sheet {
      texts[file.name] = nil
      texts[sheet]? += file.text
    }
    return texts.mapValues { Body(Bytes($0.utf8)) }
  }()

  static let types: [Substring?: String] = [
    "css": "text/css; charset=utf-8", "js": "text/javascript; charset=utf-8",
    "svg": "image/svg+xml", "html": "text/html; charset=utf-8", "json": "application/json",
    "png": "image/png",
  ]

  static func link(_ name: String) -> Link { Link("-", "assets", version, name) }

  /// Returns nil if the URL is not that of an asset. Behind a load balancer, a node of another
  /// release may receive the request. It responds with its own file, which must not be cached.
  static func response(to link: Link, _ headers: HTTPFields) -> Response? {
    guard link.segments.count == 4, link.segments.starts(with: ["-", "assets"]),
      let body = bodies[link.segments[3]],
      let type = types[link.segments[3].split(separator: ".").last]
    else { return nil }
    var response = body.response(type: type, to: headers)
    if link.segments[2] == version {
      response.headers[.cacheControl] = "max-age=31536000, immutable"
    }
    return response
  }
}
