package import Units

/// Lets a client read a resource, change a field under only one of its two names, and write the
/// whole resource back. A response has a hash of each such field in its member `asRead`. If the two
/// names then have different values, the unchanged value is ignored.
///
/// The result depends only on the request and not on the stored resource, so a retry has the same
/// meaning.
package struct ReadValues {
  package static let name = "asRead"
  package static let key = Bytes("\"\(name)\":".utf8)

  private var hashes: [Substring] = []

  package init() {}

  package init(_ text: String) { hashes = text.prefix(bytes: 256).split(separator: ".") }

  /// - Parameter encoded: The encoded field, including its tag.
  package func contains(_ field: Field, _ encoded: Bytes) -> Bool {
    hashes.contains(ReadValues.hash(field, encoded)[...])
  }

  package static func hash(_ field: Field, _ encoded: Bytes) -> String {
    String(Hash128(of: Bytes(field.name.utf8) + encoded).low >> 24, radix: 36)
  }
}
