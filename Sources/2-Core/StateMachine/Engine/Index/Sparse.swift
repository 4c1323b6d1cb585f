import Definitions

protocol SparseFields: Sendable, Hashable {
  init()
}

/// A group of fields that takes only one word until one of them is set.
struct Sparse<Fields: SparseFields>: Sendable, Hashable {
  private(set) var box: Boxed<Fields>?
  private var fields: Fields { box?.value ?? Fields() }

  /// Each call allocates, so callers skip it if nothing changes.
  mutating func edit(_ body: (inout Fields) -> Void) {
    var fields = fields
    body(&fields)
    box = Boxed(fields)
  }

  static func == (left: Sparse, right: Sparse) -> Bool { left.fields == right.fields }

  func hash(into hasher: inout Hasher) { hasher.combine(fields) }
}
