import APISchema
import Units

/// Lets a client change one spelling of a field in a resource that it has read, and write the whole
/// back. An answer has a hash of each such field in its member `asRead`. If the two spellings then
/// differ, the one that is still as it was read gives way.
///
/// The request alone decides, and not the stored resource, so a repeat of it means the same.
struct ReadValues {
  static let name = "asRead"
  static let key = Bytes("\"\(name)\":".utf8)

  private var hashes: [Substring] = []

  init() {}

  init(_ text: String) { hashes = text.prefix(bytes: 256).split(separator: ".") }

  /// - Parameter encoded: the field with its tag.
  func contains(_ field: Field, _ encoded: Bytes) -> Bool {
    hashes.contains(ReadValues.hash(field, encoded)[...])
  }

  static func hash(_ field: Field, _ encoded: Bytes) -> String {
    String(Hash128(of: Bytes(field.name.utf8) + encoded).low >> 24, radix: 36)
  }
}
